#!/usr/bin/env bash
# Checks the manual's links, source names and captured output, and tests and type-checks the Python tools.
# Needs Python 3.10 or later, and the CLI that `make lint` builds.
set -euo pipefail
cd "$(dirname "$0")/../.."
tools=$(bash tools/manual/venv.sh test)
# Use a copy, because `make test` runs cargo at the same time, and cargo may replace the original.
PALETTE_MAAS_BINARY=$PWD/target/manual/palette-maas
rm -f "$PALETTE_MAAS_BINARY"
cp "${CARGO_TARGET_DIR:-target}/debug/palette-maas" "$PALETTE_MAAS_BINARY"
export PALETTE_MAAS_BINARY PYTHONPATH=tools/manual:tools/packages:tools/compatibility PYTHONPYCACHEPREFIX=$PWD/target/manual/pycache

"$tools/python" tools/manual/links.py
"$tools/python" tools/manual/source_names.py
"$tools/python" -m pytest --quiet --timeout "${TEST_TIME_LIMIT:-1200}" -p no:cacheprovider tools/manual/tests tools/build tools/compatibility/tests
PYTHONPATH='' "$tools/python" -m mypy --strict --cache-dir target/manual/mypy tools/manual tools/compatibility/*.py tools/packages/set_repository.py tools/build/time_limit.py tools/lint/check.py
"$tools/python" tools/manual/capture.py --check --binary "$PALETTE_MAAS_BINARY"
