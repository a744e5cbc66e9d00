# shellcheck shell=bash disable=SC2034
# Sourced: says what belongs to the platform PLATFORM, or to that of this machine. Platforms are called as npm calls them; those for
# programs that bring their C library along end in `-musl`.
platforms=(linux-x64 linux-arm64 linux-x64-musl linux-arm64-musl win32-x64 darwin-x64 darwin-arm64)
case $(uname -sm) in
    Linux*x86_64) host=linux-x64 ;;
    Linux*aarch64) host=linux-arm64 ;;
    Darwin*x86_64) host=darwin-x64 ;;
    Darwin*arm64) host=darwin-arm64 ;;
    *_NT*x86_64) host=win32-x64 ;;
    *) host=$(uname -sm) ;;
esac
platform=${PLATFORM:-$host}
# The oldest C library that the packages work with: zig links against it, whatever the machine has.
glibc=
case $platform in
    linux-x64) target=x86_64-unknown-linux-gnu glibc=2.28 ;;
    linux-arm64) target=aarch64-unknown-linux-gnu glibc=2.28 ;;
    linux-x64-musl) target=x86_64-unknown-linux-musl ;;
    linux-arm64-musl) target=aarch64-unknown-linux-musl ;;
    win32-x64) target=x86_64-pc-windows-gnu ;;
    darwin-x64) target=x86_64-apple-darwin ;;
    darwin-arm64) target=aarch64-apple-darwin ;;
    *)
        echo "There is no platform $platform. There are: ${platforms[*]}" >&2
        exit 2
        ;;
esac
case $platform in darwin-*)
    if [ "$platform" != "$host" ]; then
        echo "$platform is packed on a Mac of that kind alone: it is linked with Apple's frameworks" >&2
        exit 2
    fi
    ;;
esac

need() { # PROGRAM HOW TO GET IT
    command -v "$1" >/dev/null || { echo "$1 is missing: $2" >&2; exit 1; }
}
