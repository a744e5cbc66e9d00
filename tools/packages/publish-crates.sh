#!/usr/bin/env bash
# Publishes the crates whose version is not on crates.io yet. That takes five new crates at once, and then one every ten minutes.
set -euo pipefail
cd "$(dirname "$0")/../.."
version=$(bash tools/packages/version.sh)
log=$(mktemp)
trap 'rm -f "$log"' EXIT

while true; do
    missing=()
    for crate in $(bash tools/packages/crates.sh); do
        cargo info --quiet --registry crates-io "$crate@$version" >/dev/null 2>&1 || missing+=("--package=$crate")
    done
    [ ${#missing[@]} -gt 0 ] || break
    # An earlier job compiled the crates. The checkout is dirty because set_repository.py has edited it.
    if ! cargo publish --locked --allow-dirty --no-verify "${missing[@]}" 2>&1 | tee "$log"; then
        grep -q 'status 429' "$log" || exit 1
        sleep 600
    fi
done
echo "All crates of $version are published"
