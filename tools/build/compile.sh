#!/usr/bin/env bash
# Compiles everything that `make test` runs in one step, because Cargo recompiles dependencies when the selection of packages changes.
# Given the name of a native library, prints its path.
set -euo pipefail
cd "$(dirname "$0")/../.."
cargo --config tools/build/optimised.toml build --locked --workspace --lib --bins --tests --examples --message-format=json-render-diagnostics |
    sed -nE "s/.*\"kind\":\[\"cdylib\"\].*\"name\":\"${1:-}\".*\"filenames\":\[\"([^\"]+)\".*/\1/p"
