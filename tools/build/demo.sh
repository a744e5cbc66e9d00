#!/usr/bin/env bash
# Builds the demo as `make test` does, so that the tests reuse its libraries, and runs it.
set -euo pipefail
cd "$(dirname "$0")/../.."
# The demo needs only Rust, which may come without Clippy.
clippy-driver --version >/dev/null 2>&1 || unset RUSTC_WORKSPACE_WRAPPER

echo 'Building the demo. The first build takes a few minutes.'
# Cargo selects the features of the tests only if it builds one, and `escapes` adds no dependency.
demo=$(cargo --config tools/build/optimised.toml build --quiet --locked --workspace --bin cluster-lifecycle --test escapes \
    --message-format=json-render-diagnostics | sed -nE 's/.*"name":"cluster-lifecycle".*"executable":"([^"]+)".*/\1/p')
exec "$demo"
