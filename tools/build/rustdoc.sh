#!/usr/bin/env bash
# rustdoc as `cargo test --doc` calls it for each crate: beside testing the examples it writes the pages, and no warning passes. Both read what is
# compiled for the tests already; `cargo doc` would check all dependencies again.
set -euo pipefail
pages=()
for argument; do
    [ "$argument" = --test ] || pages+=("$argument")
done
[ ${#pages[@]} -lt $# ] || exec rustdoc "$@"
rustdoc "${pages[@]}" --document-private-items -D warnings --out-dir target/doc &
rustdoc "$@"
wait $!
