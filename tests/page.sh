#!/usr/bin/env bash
# Opens the page of a plan in a browser. Needs Chromium or Chrome (`apt-get install chromium`).
set -euo pipefail
cd "$(dirname "$0")/.."
browser=$(command -v chromium || command -v chromium-browser || command -v google-chrome) ||
    { echo 'there is no Chromium: apt-get install chromium' >&2; exit 1; }
cargo build --quiet --locked -p command-line
PATH=$(realpath "${CARGO_TARGET_DIR:-target}/debug"):$PATH
work=$(mktemp -d)
servers=$(palette-maas simulate --background --speed 2000)
eval "$servers"
trap 'palette-maas simulate --stop; rm -rf "$work"' EXIT
palette-maas init cluster edge-lab --write "$work/cluster.yaml"
palette-maas plan "$work/cluster.yaml" -o html >"$work/plan.html"
open() { "$browser" --headless --no-sandbox --disable-gpu --window-size=1150,620 "$@" "file://$work/plan.html" 2>/dev/null; }
mkdir -p target/prove
open --screenshot="$PWD/target/prove/plan.png"
# What the browser made of it: a bar for each phase of a node.
open --dump-dom | grep -q '<rect class="deploying"'
echo "target/prove/plan.png shows the page"
