#!/usr/bin/env bash
# Names every program that `make test` needs and this machine lacks, before the long build starts.
set -uo pipefail
python=${PYTHON:-python3}
status=0

need() {
    local name=$1 remedy=$2
    shift 2
    if ! "$@" >/dev/null 2>&1; then
        echo "make test needs $name: $remedy" >&2
        status=1
    fi
}

need Rust "see https://rustup.rs" cargo --version
need Clippy "rustup component add clippy" clippy-driver --version
need rustfmt "rustup component add rustfmt" rustfmt --version
need "a C compiler" "apt install build-essential, or xcode-select --install" cc --version
need "Python 3.10 or later, with venv" "apt install python3-venv, or brew install python" \
    "$python" -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 10))'
need "Node.js 20.17 or later" "brew install node, or see https://nodejs.org/en/download" \
    node -e 'process.exit(+(process.versions.node.localeCompare("20.17", "en", { numeric: true }) < 0))'
need npm "apt install npm, or brew install node" npm --version
need Git "apt install git, or brew install git" git --version
need curl "apt install curl, or brew install curl" curl --version
need "GNU sed" "brew install gnu-sed, and add its gnubin folder to PATH" sed --version
exit "$status"
