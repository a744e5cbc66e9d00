#!/usr/bin/env bash
# Compiles all that `make test` runs, for Rust, Python and Node at once: cargo compiles dependencies anew for another choice of packages.
# With the name of a native library it prints where that lies.
set -euo pipefail
cd "$(dirname "$0")/.."
cargo --config tests/optimised.toml build --locked --workspace --all-targets --message-format=json-render-diagnostics |
    sed -nE "s/.*\"kind\":\[\"cdylib\"\].*\"name\":\"${1:-}\".*\"filenames\":\[\"([^\"]+)\".*/\1/p"
