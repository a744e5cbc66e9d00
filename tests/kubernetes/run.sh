#!/usr/bin/env bash
# Tests the CLI against a real Kubernetes control plane. Arguments go to unittest.
set -euo pipefail
cd "$(dirname "$0")/../.."
tools=$PWD/target/kubernetes/tools
PATH=$(cd "${CARGO_TARGET_DIR:-target}/debug" && pwd):$PATH:$tools/bin

for program in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    command -v "$program" >/dev/null && continue
    installer=$(command -v micromamba || command -v conda) || {
        echo "$program is missing: put it on PATH, or install micromamba to get it from conda-forge" >&2
        exit 2
    }
    "$installer" create --quiet --yes --prefix "$tools" --override-channels --channel conda-forge etcd kubernetes-server
done

kube-apiserver --version
exec "${PYTHON:-python3}" -B -m unittest discover --verbose --start-directory tests/kubernetes "$@"
