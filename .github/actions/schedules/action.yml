name: dlock schedules
description: Check, test and compare the schedules of distributed locks in this repository
inputs:
  path:
    description: Files, folders and globs, separated by spaces or line breaks. A path with spaces needs its own line.
    default: scenarios
  junit:
    description: Also write the result as JUnit XML to this file
    default: ""
  site:
    description: The address of a playground, to which the summary links each failure
    default: ""
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v5
      with:
        go-version-file: ${{ github.action_path }}/../../../go.mod
        # The cache key can only be hashed from files in the workspace, and this action's go.sum is outside it.
        cache: false
    - run: bash "$GITHUB_ACTION_PATH/run.sh"
      shell: bash
      env:
        SCHEDULES: ${{ inputs.path }}
        JUNIT: ${{ inputs.junit }}
        SITE: ${{ inputs.site }}
