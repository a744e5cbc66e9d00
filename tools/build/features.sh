#!/usr/bin/env bash
# The crate compiles without warnings with no feature, and with each single feature.
# Its results do not depend on serde_json's features.
set -euo pipefail
cd "$(dirname "$0")/../.."
features=$(sed -nE '/^\[features\]/,/^\[dependencies\]/s/^([a-z-]+) = .*/\1/p' palette-maas/Cargo.toml)
for feature in "" $features "maas-api,lifecycle"; do
    [ "$feature" = default ] && continue
    # RUSTFLAGS=-Dwarnings would rebuild every dependency.
    if ! output=$(env -u RUSTC_WORKSPACE_WRAPPER cargo check --locked --quiet --package palette-maas --no-default-features --features "$feature" 2>&1) ||
        [[ -n $output && -n ${CI:-}${DENY_WARNINGS:-} ]]; then
        printf '%s\nfeature "%s" does not compile cleanly\n' "$output" "$feature" >&2
        exit 1
    fi
done
env -u RUSTC_WORKSPACE_WRAPPER cargo test --locked --quiet --package palette-maas-tests --features unified-json --test unified_features
