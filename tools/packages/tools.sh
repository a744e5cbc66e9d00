# shellcheck shell=bash disable=SC2034
# Sourced by the scripts that pack: puts their tools on PATH, and says how everything is compiled.
# The versions are fixed, so that a release is built with what was tried.
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=tools/packages/platform.sh
. "$repository/tools/packages/platform.sh"
# zig links for every kind of Linux, whatever this machine has. This is the one that this maturin has in it, too: with another one everything
# would be compiled twice.
tools=(maturin==1.16.0 cargo-zigbuild==0.24.0 ziglang==0.17.1 certifi==2026.10.19.post1)
zig=
case $platform in
    linux-*) zig=1 ;;
    # maturin 1.16 has zig look for a `PyInit_` with dots in its name.
    win32-*) need x86_64-w64-mingw32-gcc 'sudo apt-get install gcc-mingw-w64-x86-64-posix' ;;
esac

installed=$repository/.venv/tools
if [ "$(cat "$installed" 2>/dev/null)" != "${tools[*]}" ]; then
    "${PYTHON:-python3}" -m venv --clear "$repository/.venv"
fi
# `Scripts` is Windows' name for it.
for folder in "$repository"/.venv/{bin,Scripts}; do
    [ ! -d "$folder" ] || PATH=$folder:$PATH
done
if [ ! -f "$installed" ]; then
    python -m pip install --quiet --disable-pip-version-check "${tools[@]}"
    echo "${tools[*]}" >"$installed"
fi
if command -v rustup >/dev/null; then
    rustup --quiet target add "$target"
fi

# All packages share what they are built of, and nothing with debug builds.
export CARGO_TARGET_DIR=$repository/target/packages-build
# With PROFILE=from-source a change of these scripts is tried sooner.
profile=${PROFILE:-published}
compiled=$CARGO_TARGET_DIR/$target/$profile
case $platform in *-musl)
    export "CARGO_TARGET_$(echo "$target" | tr a-z- A-Z_)_RUSTFLAGS=-Cforce-unwind-tables=no"
    ;;
esac
# With frame pointers, stack accesses and unwind tables are shorter on x86-64.
export CARGO_TARGET_X86_64_UNKNOWN_LINUX_GNU_RUSTFLAGS=-Cforce-frame-pointers=yes
if [ "$platform" = win32-x64 ]; then
    # napi links with it, although its feature `dyn-symbols` finds everything when the module is loaded. Only those have one who build Node.
    export LIBNODE_PATH=$CARGO_TARGET_DIR/libnode
    mkdir -p "$LIBNODE_PATH"
    x86_64-w64-mingw32-gcc -shared -o "$LIBNODE_PATH/libnode.dll" -x c /dev/null
fi

compile() { # PACKAGE…
    local options=(--quiet --locked --profile "$profile" --target "$target${glibc:+.$glibc}" "${@/#/--package=}")
    if [ -n "$zig" ]; then
        # As maturin names its linker, so that what was compiled for the wheel is used again.
        env "CARGO_BIN_EXE_cargo-zigbuild=$(command -v maturin)" cargo zigbuild "${options[@]}"
    else
        cargo build "${options[@]}"
    fi
}
