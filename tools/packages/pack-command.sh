#!/usr/bin/env bash
# Packs the command into the folder OUT: one file that runs by itself, and its checksum.
set -euo pipefail
out=$(mkdir -p "$1" && cd "$1" && pwd)
cd "$(dirname "$0")/../.."
# shellcheck source=tools/packages/tools.sh
. tools/packages/tools.sh

# A mistake ends the command anyway: without what unwinds its stack the file is smaller.
export CARGO_PROFILE_RELEASE_PANIC=abort
compile command-line
file=palette-maas-${platform%-musl}
program=$compiled/palette-maas
if [ -f "$program.exe" ]; then
    program+=.exe file+=.exe
fi
cp "$program" "$out/$file"
cd "$out"
if command -v sha256sum >/dev/null; then
    sha256sum "$file" >"$file.sha256"
else
    shasum --algorithm 256 "$file" >"$file.sha256"
fi
