name: dlock schedules
description: Check, test and compare the schedules of distributed locks in this repository
inputs:
  path:
    description: Files and folders with schedules, separated by blanks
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
        cache-dependency-path: ${{ github.action_path }}/../../../go.sum
    - run: bash "$GITHUB_ACTION_PATH/run.sh"
      shell: bash
      env:
        SCHEDULES: ${{ inputs.path }}
        JUNIT: ${{ inputs.junit }}
        SITE: ${{ inputs.site }}
