#!/usr/bin/env bash
# Runs all benchmarks. Builds the Python and the Node package as they are published and measures them beside Rust,
# and the MAAS clients beside python-libmaas.
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# A benchmark that exceeds a limit fails the script only at the end, so that all figures are printed.
status=0
# With the same packages in every call, Cargo selects the same features, and compiles each crate once.
bench() { # NAME…
    cargo bench --locked --no-fail-fast -p lifecycle-core -p lifecycle-driver -p maas-client "${@/#/--bench=}" || status=1
}
bench cluster_waits

# What `make packages` has compiled is compiled here once more only if it is stale.
bash bindings-python/pack.sh "$work"
bash bindings-node/pack.sh "$work"
for venv in ours libmaas; do
    "${PYTHON:-python3}" -m venv "$work/$venv"
done
"$work/ours/bin/pip" install --quiet --disable-pip-version-check "$work"/*.whl
"$work/libmaas/bin/pip" install --quiet --disable-pip-version-check python-libmaas==0.6.8

"$work/ours/bin/python" bindings-python/bench_waits.py
if [ -n "${BASELINE_PYTHON:-}" ]; then
    echo "with $BASELINE_PYTHON, $("$BASELINE_PYTHON" bindings-python/bench_waits.py)"
fi
BENCH_PYTHON="$work/ours/bin/python $root/bindings-python/bench.py" BENCH_NODE="node $root/bindings-node/bench.mjs" \
    bench languages
clients=$root/maas-client/benches/clients
BENCH_PYTHON="$work/ours/bin/python $clients/with_palette_maas.py" BENCH_NODE="node $clients/with_palette_maas.mjs" \
    BENCH_LIBMAAS="$work/libmaas/bin/python $clients/with_libmaas.py" \
    bench clients
# Waiting for 50 machines: what it costs the region.
bench waiting
bench pools region_load sets
bench engine plans search
exit $status
