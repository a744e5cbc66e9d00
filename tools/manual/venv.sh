#!/usr/bin/env bash
# Usage: venv.sh test|site
# Installs requirements-NAME.txt in a virtual environment under target/, and prints the folder of its programs.
set -euo pipefail
cd "$(dirname "$0")/../.."
python=${PYTHON:-python3} requirements=tools/manual/requirements-$1.txt venv=$PWD/target/manual/$1
wanted=$("$python" -VV; echo "$venv"; cat "$requirements")
if [ "$(cat "$venv/installed" 2>/dev/null)" != "$wanted" ]; then
    "$python" -m venv --clear "$venv"
    "$venv/bin/pip" install --quiet --no-compile --disable-pip-version-check --requirement "$requirements" >&2
    echo "$wanted" >"$venv/installed"
fi
echo "$venv/bin"
