#!/usr/bin/env bash
# Runs all benchmarks, on the build that an installation from source gives. Only the engine's use the release profile.
set -euo pipefail
cd "$(dirname "$0")/.."
command -v valgrind >/dev/null || { echo 'Valgrind is missing: install it, because it counts the instructions' >&2; exit 2; }
root=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# A benchmark that exceeds a limit fails the script only at the end, so that all figures are printed.
status=0
# With the same packages in every call, Cargo selects the same features, and compiles each crate once.
bench() { # NAME…
    cargo bench --locked --no-fail-fast --profile from-source -p lifecycle-core -p lifecycle-driver -p maas-client "${@/#/--bench=}" || status=1
}

for venv in ours libmaas; do
    "${PYTHON:-python3}" -m venv "$work/$venv"
done
"$work/ours/bin/pip" install --quiet --disable-pip-version-check ./bindings-python requests
"$work/libmaas/bin/pip" install --quiet --disable-pip-version-check python-libmaas==0.6.8
(cd bindings-node && npm ci --no-audit --no-fund --loglevel=error && bash build.sh --profile from-source)

for script in bindings-python/bench_{decide,plans,waits}.py; do
    "$work/ours/bin/python" "$script" || status=1
    if [ -n "${BASELINE_PYTHON:-}" ]; then
        echo "with $BASELINE_PYTHON:"
        # An earlier release may miss today's targets.
        "$BASELINE_PYTHON" "$script" || true
    fi
done
BENCH_PYTHON="$work/ours/bin/python $root/bindings-python/bench.py" BENCH_NODE="node $root/bindings-node/bench.mjs" \
    bench languages
clients=$root/maas-client/benches/clients
BENCH_PYTHON="$work/ours/bin/python $clients/with_palette_maas.py" BENCH_NODE="node $clients/with_palette_maas.mjs" \
    BENCH_LIBMAAS="$work/libmaas/bin/python $clients/with_libmaas.py" \
    bench clients
bench cluster_waits waiting pool_growth pools region_load sets set_growth
cargo bench --locked --no-fail-fast -p lifecycle-core --bench={engine,plans,search} || status=1
exit $status
