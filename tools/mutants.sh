#!/usr/bin/env bash
# Runs the engine's quick tests against a seeded sample of mutants of its decisions, and fails if one survives.
# Usage: [SEED=1] [COUNT=60] [MATCH=REGEX] tools/mutants.sh
set -euo pipefail
cd "$(dirname "$0")/.."

if ! cargo mutants --version >/dev/null 2>&1; then
    echo 'cargo-mutants is missing: cargo install --locked cargo-mutants' >&2
    exit 2
fi

# cargo-mutants cannot seed its shuffle, and applies no filter to the mutants that delete a struct's field.
# So this lists the mutants outside the sample as caught already, which makes `--iterate` skip them.
skipped='
import random, re, sys
seed, count, pattern = sys.argv[1:]
names = sys.stdin.read().splitlines()
wanted = sorted(name for name in names if re.match("lifecycle-core/src/(planner|fleet|admit|repair)/", name) and re.search(pattern, name))
if not wanted:
    sys.exit(f"no mutant matches MATCH={pattern}")
random.Random(seed).shuffle(wanted)
print("\n".join(set(names) - set(wanted[: int(count)])))
'
mutants=(cargo mutants --no-config --package lifecycle-core --colors never)
output=${CARGO_TARGET_DIR:-$PWD/target}/mutants
rm -rf "$output/mutants.out"
mkdir -p "$output/mutants.out"
"${mutants[@]}" --list | "${PYTHON:-python3}" -c "$skipped" "${SEED:-1}" "${COUNT:-60}" "${MATCH:-}" >"$output/mutants.out/caught.txt"

# A changed snapshot must fail its test, and not be accepted.
export INSTA_UPDATE=no PROPTEST_MAX_SHRINK_ITERS=0 RUST_BACKTRACE=0
export CARGO_TARGET_DIR=$output/build CARGO_INCREMENTAL=1 CARGO_PROFILE_DEV_DEBUG=false
run() { # ARGUMENT…
    # Each run has a new copy of the source, but the build folder still has the last mutant.
    cargo clean --quiet --package lifecycle-core
    "${mutants[@]}" --iterate --output "$output" --gitignore true --caught --unviable --cap-lints true "$@"
}

# These tests take a second and catch most mutants. Only the survivors face all quick tests.
run --cargo-arg=--test={it,repair} -- -- admit:: examples:: laws:: rules:: scenarios:: --skip=random_ --skip=stories:: || status=$?
# 2 means that a mutant survived, and 3 that one timed out, which counts as caught.
[[ ${status:-0} = [023] ]] || exit "$status"
[ -s "$output/mutants.out/missed.txt" ] || exit 0
cat "$output/mutants.out/timeout.txt" >>"$output/mutants.out/caught.txt"
mapfile -t long_tests < <(grep '^[a-z_:]' tests/long-tests.txt)
run --cargo-arg=--tests -- -- "${long_tests[@]/#/--skip=}" || { [ $? = 3 ] && [ ! -s "$output/mutants.out/missed.txt" ]; }
