#!/usr/bin/env bash
# Builds the documentation site in target/site. Needs Python 3.11 or later, Node.js and Rust.
# To rebuild only some parts, name them: pages, python, typescript, rust.
set -euo pipefail
cd "$(dirname "$0")/../.."
root=$PWD site=$PWD/target/site work=$PWD/target/site-build
tools=$(bash tools/manual/venv.sh site)

pages() {
    rm -rf "$work/pages"
    "$tools/python" tools/manual/site_pages.py "$work/pages"
    "$tools/zensical" build --strict --config-file "$work/pages/mkdocs.yml"
    find "$site" -mindepth 1 -maxdepth 1 ! -name api -exec rm -rf {} +
    cp -r "$work/pages/site/." "$site"
}

python() {
    # pdoc imports the package, so it needs the native module.
    local native
    native=$(cargo build --locked -p palette-maas-python --message-format=json-render-diagnostics |
        sed -nE 's/.*"kind":\["cdylib"\].*"name":"_native".*"filenames":\["([^"]+)".*/\1/p')
    rm -rf "$work/python" "$site/api/python"
    mkdir "$work/python"
    cp -r bindings-python/python/palette_maas "$work/python"
    cp "$native" "$work/python/palette_maas/_native.abi3.so"
    PYTHONPATH=$work/python "$tools/python" tools/manual/python_reference.py "$site/api/python" \
        palette_maas palette_maas.{maas,palette,driver,pools,cluster_api,enums,lifecycle,lifecycle_types,testbed}
}

typescript() {
    local packages=(typedoc@0.28.20 typescript@5.9.3)
    if [ "$(cat "$work/typedoc/installed" 2>/dev/null)" != "${packages[*]}" ]; then
        npm install --prefix "$work/typedoc" --save-exact --no-audit --no-fund --loglevel=error "${packages[@]}"
        echo "${packages[*]}" >"$work/typedoc/installed"
    fi
    cd bindings-node
    [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --no-audit --no-fund --loglevel=error
    "$work/typedoc/node_modules/.bin/typedoc" --options "$root/tools/manual/typedoc.json" --out "$site/api/typescript"
}

rust() {
    # Without this, the site would include the pages that `make docs` writes for the internal crates.
    cargo clean --quiet --doc
    cargo doc --quiet --locked --no-deps -p palette-maas -p lifecycle-core --features palette-maas/testbed
    rm -rf "$site/api/rust"
    cp -r "${CARGO_TARGET_DIR:-target}/doc" "$site/api/rust"
}

[ $# -gt 0 ] || set -- pages python typescript rust
mkdir -p "$site/api" "$work"
for part; do
    case $part in
        pages | python | typescript | rust) ("$part") ;;
        *) echo "unknown part '$part': expected pages, python, typescript or rust" >&2 && exit 2 ;;
    esac
done
echo "To view the site, run: python3 -m http.server --bind 127.0.0.1 --directory target/site"
