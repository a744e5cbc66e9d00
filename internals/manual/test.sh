#!/usr/bin/env bash
# Checks the manual's links and captured output, and tests and type-checks the tools in this folder.
# Needs Python 3.10 or later, and the CLI that `make lint` builds.
set -euo pipefail
cd "$(dirname "$0")/../.."
tools=$(bash internals/manual/venv.sh test)
PALETTE_MAAS_BINARY=${PALETTE_MAAS_BINARY:-$(realpath "${CARGO_TARGET_DIR:-target}/debug/palette-maas")}
export PALETTE_MAAS_BINARY PYTHONPATH=internals/manual:tests/packages PYTHONPYCACHEPREFIX=$PWD/target/manual/pycache

"$tools/python" internals/manual/links.py
"$tools/python" -m pytest --quiet -p no:cacheprovider internals/manual/tests
PYTHONPATH='' "$tools/python" -m mypy --strict --cache-dir target/manual/mypy internals/manual tests/packages/set_repository.py
"$tools/python" internals/manual/capture.py --check --binary "$PALETTE_MAAS_BINARY"
