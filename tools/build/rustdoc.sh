#!/usr/bin/env bash
# rustdoc as `cargo test --doc` calls it for each crate: instead of testing the examples it writes the pages. It reads what is
# compiled for the tests already; `cargo doc` would check all dependencies again.
set -euo pipefail
pages=()
for argument; do
    [ "$argument" = --test ] || pages+=("$argument")
done
[ ${#pages[@]} -lt $# ] || exec rustdoc "$@"
# A newer rustdoc adds lints, so only CI fails on them.
[ -z "${CI:-}${DENY_WARNINGS:-}" ] || pages+=(-D warnings)
exec rustdoc "${pages[@]}" --document-private-items --out-dir target/doc
