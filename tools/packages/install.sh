#!/usr/bin/env bash
# Runs the install commands of docs/install.md on a fresh clone of the last commit, then runs the first example of each package's README.
# Usage: install.sh [cli] [python] [node] [rust]. The default is all four.
set -euo pipefail
outside=$(mktemp -d)
trap 'rm -rf "$outside"' EXIT
CLONE=$outside/clone
git clone --quiet "$(git -C "$(dirname "$0")" rev-parse --show-toplevel)" "$CLONE"

# Prints the first example in a language on a page, and fails if there is none.
example() { # LANGUAGE PAGE
    awk -v fence="\`\`\`$1" '$0 == "```" && inside { exit } inside { print } $0 == fence { inside = 1 } END { exit !inside }' "$CLONE/$2" ||
        { echo "$2 has no $1 example" >&2; return 1; }
}

cli() {
    cargo install --quiet --locked --profile from-source --path "$CLONE/command-line" --root .
    PATH=$PWD/bin:$PATH bash "$CLONE/examples/shell/cluster.sh"
}

python() {
    "${PYTHON:-python3}" -m venv venv
    venv/bin/pip install --quiet --disable-pip-version-check "$CLONE/bindings-python"
    venv/bin/palette-maas --version
    example python bindings-python/README.md >program.py
    venv/bin/python program.py
}

node() {
    npm init --yes >/dev/null
    npm pack --loglevel=error "$CLONE"
    npm install --no-audit --no-fund --loglevel=error ./palette-maas-*.tgz
    npx --no-install palette-maas --version
    example js bindings-node/README.md >program.mjs
    command node program.mjs
}

rust() {
    cargo init --quiet --name program
    cargo add --quiet --path "$CLONE/palette-maas" --features testbed
    cargo add --quiet tokio --features full
    example rust palette-maas/README.md >src/main.rs
    cargo run --quiet
}

[ $# -gt 0 ] || set -- cli python node rust
for language; do
    mkdir "$outside/$language"
    cd "$outside/$language"
    cp "$CLONE/examples/cluster.yaml" .
    SECONDS=0
    # Inside a condition, bash would ignore `set -e`.
    set +e
    (set -e; "$language") >output 2>&1
    status=$?
    set -e
    tail -n $((status ? 50 : 1)) output
    echo "$language: $([ $status = 0 ] && echo 'installed and run' || echo failed) in $SECONDS s"
    [ $status = 0 ] || exit $status
done
