#!/usr/bin/env bash
# Packs the Python package into the folder OUT: the wheel for PLATFORM, or with `--sources` the source distribution.
set -euo pipefail
out=$(mkdir -p "$1" && cd "$1" && pwd)
cd "$(dirname "$0")"
# shellcheck source=tools/packages/tools.sh
. ../tools/packages/tools.sh

if [ "${2:-}" = --sources ]; then
    maturin sdist --out "$out"
    exit
fi
options=(--quiet --locked --profile "$profile" --target "$target" --out "$out" --compression-level 9)
[ -z "$zig" ] || options+=(--zig)
[ -z "$glibc" ] || options+=(--compatibility "manylinux_${glibc/./_}")
maturin build "${options[@]}"
