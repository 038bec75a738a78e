#!/usr/bin/env bash
# Builds dlock, then checks the layout of schedules and tests them. action.yml describes the inputs SCHEDULES, JUNIT and SITE.
set -euo pipefail
shopt -s nullglob
paths=()

fail() {
  echo "::error title=dlock::${1//%/%25}"
  exit 2
}

# add_matches appends a path, or the schedules that a glob matches. It fails if there are none.
add_matches() {
  local IFS='' match before=${#paths[@]} # with an empty IFS, $1 is expanded but not split
  if [[ -e $1 ]]; then
    paths+=("$1")
    return
  fi
  if [[ $1 == *'**'* ]]; then
    shopt -s globstar || fail "** needs Bash 4 or later; name the folder instead of $1"
  fi
  for match in $1; do
    if [[ -d $match ]]; then
      if [[ -n $(find -H "${match/#-/./-}" -name '*.dlk' -print -quit) ]]; then paths+=("$match"); fi
    elif [[ -e $match && ($match == *.dlk || $1 == *.md) ]]; then
      paths+=("$match")
    fi
  done
  ((${#paths[@]} > before))
}

while read -r line; do
  if [[ -z $line ]] || add_matches "$line"; then continue; fi
  read -ra words <<<"$line"
  for word in "${words[@]}"; do
    if add_matches "$word"; then continue; fi
    if [[ $word == *[*?[]* ]]; then fail "no schedule matches $word"; fi
    paths+=("$word") # dlock resolves the name, or says what is wrong with it
  done
done <<<"${SCHEDULES//$'\r'/}"

# ${a[@]+"${a[@]}"} is for macOS, whose Bash 3 treats an empty array as unset.
schedules=()
for path in ${paths[@]+"${paths[@]}"}; do
  if [[ $path != *.[mM][dD] || -d $path ]]; then schedules+=("$path"); fi
done

bin=$(mktemp -d)
trap 'rm -rf "$bin"' EXIT
go build -C "$GITHUB_ACTION_PATH/../../.." -o "$bin/dlock" ./cmd/dlock

status=0
if ((${#schedules[@]} > 0 || ${#paths[@]} == 0)); then
  "$bin/dlock" fmt --check -- ${schedules[@]+"${schedules[@]}"} || status=$?
fi
if ((status == 1)); then # other codes mean a missing or invalid file
  echo "::error title=dlock fmt::the files above are not in the standard layout; \`dlock fmt -w\` puts them into it"
fi
"$bin/dlock" test ${JUNIT:+--report "junit=$JUNIT"} ${SITE:+--site "$SITE"} -- ${paths[@]+"${paths[@]}"} || status=$?
exit "$status"
