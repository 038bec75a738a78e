#!/usr/bin/env bash
# What the action does. GITHUB_ACTION_PATH is this folder, SCHEDULES are files and folders, JUNIT is a file or nothing,
# and SITE is an address or nothing.
set -euo pipefail
bin=$(mktemp -d)
trap 'rm -rf "$bin"' EXIT
go build -C "$GITHUB_ACTION_PATH/../../.." -o "$bin/dlock" ./cmd/dlock
read -ra schedules <<<"$SCHEDULES"
status=0
if ! "$bin/dlock" fmt --check "${schedules[@]}"; then
  status=1
  echo '::error title=dlock fmt::the files above are not in the standard layout; `dlock fmt -w` puts them into it'
fi
"$bin/dlock" test ${JUNIT:+--report "junit=$JUNIT"} ${SITE:+--site "$SITE"} "${schedules[@]}" || status=$?
exit "$status"
