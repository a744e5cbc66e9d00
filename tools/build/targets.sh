#!/usr/bin/env bash
# The engine compiles where there is no operating system, and in a browser.
set -euo pipefail
cd "$(dirname "$0")/../.."
targets=(thumbv7em-none-eabihf wasm32-unknown-unknown)
if ! command -v rustup > /dev/null; then
    echo "tools/build/targets.sh: SKIPPED, because rustup is needed to install the standard library of ${targets[*]}" >&2
    exit 0
fi
rustup --quiet target add "${targets[@]}"
# `make lint` has had it linted.
env -u RUSTC_WORKSPACE_WRAPPER cargo check --locked --quiet --package lifecycle-core "${targets[@]/#/--target=}"
