#!/bin/sh
# Records in the file $1 a Python that has kazoo. The first on PATH may not see the system's packages.
for python in python3 /usr/bin/python3; do
  if path=$("$python" -c 'import kazoo, sys; print(sys.executable)' 2>/dev/null); then
    echo "$path" >"$1.$$" && exec mv "$1.$$" "$1"
  fi
done
echo "kazoo is not installed: apt install python3-kazoo, or pip install -r $PWD/requirements.txt" >&2
exit 1
