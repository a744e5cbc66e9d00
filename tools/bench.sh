#!/usr/bin/env bash
# Builds the Python and the Node package as they are published and measures them beside Rust, and the MAAS clients beside python-libmaas.
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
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
    cargo bench --locked --quiet -p lifecycle-core --bench languages
clients=$root/maas-client/benches/clients
BENCH_PYTHON="$work/ours/bin/python $clients/with_palette_maas.py" BENCH_NODE="node $clients/with_palette_maas.mjs" \
    BENCH_LIBMAAS="$work/libmaas/bin/python $clients/with_libmaas.py" \
    cargo bench --locked --quiet -p maas-client --bench clients
# Waiting for 50 machines: what it costs the region.
cargo bench --locked --quiet -p maas-client --bench waiting
