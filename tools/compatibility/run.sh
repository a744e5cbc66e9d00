#!/usr/bin/env bash
# Run this through `make compatibility`, whose variables let Cargo reuse the build of `make test`.
set -euo pipefail
cd "$(dirname "$0")/../.."
tools=$(bash tools/manual/venv.sh test)
PYTHONPATH=$PWD/tools/manual exec "$tools/python" -B tools/compatibility/main.py "$@"
