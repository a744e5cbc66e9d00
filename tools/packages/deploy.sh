#!/usr/bin/env bash
# Validates the files in deploy/: the unit with systemd, the manifest with a Kubernetes API server that enforces the
# restricted Pod Security Standard, and the alert rules and served metrics with promtool.
# Set COMMAND to the path of an existing palette-maas binary to skip the build.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=tools/packages/platform.sh
. tools/packages/platform.sh
need systemd-analyze 'sudo apt-get install systemd'
need promtool 'sudo apt-get install prometheus'
need micromamba 'https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html'

work=$(mktemp -d)
servers=()
finish() {
    [ ${#servers[@]} = 0 ] || { kill "${servers[@]}" && wait; } 2>/dev/null || true
    rm -rf "$work"
}
trap finish EXIT

promtool check rules deploy/prometheus-alerts.yaml
promtool test rules deploy/prometheus-alerts.test.yaml

# `true` stands for the command, which is not installed here.
sed 's|/usr/local/bin/palette-maas|/bin/true|' deploy/palette-maas.service >"$work/palette-maas.service"
systemd-analyze verify "$work/palette-maas.service"

kubernetes=$PWD/target/emulated/kubernetes
if [ ! -x "$kubernetes/bin/kubectl" ]; then
    micromamba create --yes --quiet --prefix "$kubernetes" --channel conda-forge kubernetes-server kubernetes-client etcd
fi
PATH=$kubernetes/bin:$PATH
read -r etcd peers api metrics < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(4)]
print(*(socket.getsockname()[1] for socket in sockets))')
etcd --data-dir "$work/etcd" --listen-client-urls "http://127.0.0.1:$etcd" --advertise-client-urls "http://127.0.0.1:$etcd" \
    --listen-peer-urls "http://127.0.0.1:$peers" >"$work/etcd.log" 2>&1 &
servers+=($!)
openssl genrsa -out "$work/accounts.key" 2048 2>/dev/null
echo 'token,admin,admin,system:masters' >"$work/tokens"
kube-apiserver --etcd-servers "http://127.0.0.1:$etcd" --bind-address 127.0.0.1 --secure-port "$api" --cert-dir "$work" \
    --token-auth-file "$work/tokens" --service-account-issuer https://127.0.0.1 --service-account-key-file "$work/accounts.key" \
    --service-account-signing-key-file "$work/accounts.key" >"$work/api.log" 2>&1 &
servers+=($!)
kubectl() { command kubectl --kubeconfig /dev/null --server "https://127.0.0.1:$api" --certificate-authority "$work/apiserver.crt" --token token "$@"; }
for _ in {1..120}; do
    ! kubectl get --raw /readyz >/dev/null 2>&1 || break
    kill -0 "${servers[@]}" || { tail "$work"/*.log >&2; exit 1; }
    sleep 1
done
kubectl create namespace machines
kubectl label namespace machines pod-security.kubernetes.io/{enforce,warn}=restricted
kubectl apply --namespace machines --dry-run=server --validate=strict --warnings-as-errors --filename deploy/kubernetes.yaml

if [ -z "${COMMAND:-}" ]; then
    cargo build --quiet --locked --package command-line
    COMMAND=$PWD/target/debug/palette-maas
fi
eval "$("$COMMAND" simulate --background --speed 1000)"
trap '"$COMMAND" simulate --stop || true; finish' EXIT
"$COMMAND" apply examples/pools.yaml --watch --yes --listen "127.0.0.1:$metrics" 2>"$work/watch.log" &
servers+=($!)
for _ in {1..120}; do
    ! curl --silent "http://127.0.0.1:$metrics/metrics" >"$work/metrics" || ! grep --quiet '^palette_maas_machines' "$work/metrics" || break
    sleep 1
done
grep '^palette_maas_machines' "$work/metrics"
promtool check metrics <"$work/metrics"
