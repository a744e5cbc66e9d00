#!/usr/bin/env bash
# Packs what is published for PLATFORM into target/packages/PLATFORM, checks it, installs it where there is nothing else, and runs it.
# Without PLATFORM it packs for this machine, and with that what is the same for all platforms. PACK_ONLY=1 runs nothing of it.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/packages/tools.sh
if [ "${platform%-musl}" != "$host" ] && [ -z "${PACK_ONLY:-}" ]; then
    # Before anything is compiled: it says what is missing.
    (. tools/packages/emulate.sh)
fi
out=$PWD/target/packages/$platform
rm -rf "$out"
mkdir -p "$out"
bash tools/packages/version.sh

case $platform in
    *-musl) kinds=(command) ;;
    # There the command that needs no C library serves everyone.
    linux-*) kinds=(python node) ;;
    *) kinds=(python node command) ;;
esac
for kind in "${kinds[@]}"; do
    case $kind in
        command) bash tools/packages/pack-command.sh "$out" ;;
        *) bash "bindings-$kind/pack.sh" "$out" ;;
    esac
done
[ -n "${PACK_ONLY:-}" ] || bash tools/packages/try.sh "$out" "${kinds[@]}"

status=0
# Only what is published has to be small.
fail() { echo "  $1" >&2; [ "$profile" != published ] || status=1; }
check() { # FILE MIB
    local bytes
    bytes=$(wc -c <"$1")
    printf '%-60s %4d.%d MiB of %d\n' "$(basename "$1")" $((bytes >> 20)) $(((bytes & 1048575) * 10 >> 20)) "$2"
    [ "$bytes" -le $(($2 << 20)) ] || fail 'is too large'
}

binaries=$(mktemp -d)
trap 'rm -rf "$binaries"' EXIT
for kind in "${kinds[@]}"; do
    case $kind in
        python) python -m zipfile -e "$out"/*.whl "$binaries" ;;
        node) cp "bindings-node/native/$platform/palette-maas.node" "$binaries" ;;
        command) cp "$out/palette-maas-${platform%-musl}"* "$binaries" ;;
    esac
done
rm -f "$binaries"/*.sha256
for binary in "$binaries"/{palette_maas/_native.*[od],palette-maas*}; do
    case $binary in *.tgz) continue ;; esac
    [ -f "$binary" ] || continue
    check "$binary" 33
    [ -n "$glibc" ] || continue
    needed=$(readelf --version-info --wide "$binary" | grep -oE 'GLIBC_[0-9.]+' | sort --version-sort | tail -n 1)
    echo "  needs $needed"
    [ "$(printf '%s\n' "$needed" "GLIBC_$glibc" | sort --version-sort | tail -n 1)" = "GLIBC_$glibc" ] || fail "has to work with $glibc"
done

if [ -n "${PLATFORM:-}" ]; then
    # The same for all platforms: it comes from where everything is packed.
    rm -f "$out"/palette-maas-[0-9]*.tgz
else
    bash bindings-python/pack.sh "$out" --sources
    # Together: each is packaged against the others as they are here. `cargo publish --dry-run --workspace` compiles them, too.
    rm -rf "$CARGO_TARGET_DIR/package"
    # shellcheck disable=SC2046
    cargo package --quiet --locked --allow-dirty --no-verify $(bash tools/packages/crates.sh | sed 's/^/--package=/')
    cp "$CARGO_TARGET_DIR"/package/*.crate "$out"
fi
for package in "$out"/*; do
    case $package in *.exe | */palette-maas-*[0-9] | *.sha256) ;; *) check "$package" 16 ;; esac
done
exit $status
