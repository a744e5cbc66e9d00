#!/usr/bin/env bash
# Packs the Node package into the folder OUT: `palette-maas`, which is the same for all platforms, and its native part for PLATFORM.
set -euo pipefail
out=$(mkdir -p "$1" && cd "$1" && pwd)
cd "$(dirname "$0")"
# shellcheck source=tools/packages/tools.sh
. ../tools/packages/tools.sh

[ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --no-audit --no-fund --loglevel=error
compile palette-maas-node
for library in "$compiled"/{lib,}palette_maas_node.{so,dylib,dll}; do
  [ ! -f "$library" ] || PLATFORM=$platform bash build.sh "$library"
done

stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
cp -r dist schemas package.json README.md ../LICENSE ../NOTICE ../THIRD-PARTY.txt "$stage"
# Not in the package.json of the sources: they exist once they are published.
# shellcheck disable=SC2046 # Each word is a platform.
node - "$stage/package.json" $(printf '%s\n' "${platforms[@]}" | grep -v musl) <<'END'
const [, , file, ...platforms] = process.argv;
const { scripts, devDependencies, ...manifest } = require(file);
manifest.optionalDependencies = Object.fromEntries(platforms.map((platform) => [`@palette-maas/${platform}`, manifest.version]));
require('node:fs').writeFileSync(file, JSON.stringify(manifest, null, 2));
END
for folder in "$stage" "./native/$platform"; do
  cp ../LICENSE ../NOTICE ../THIRD-PARTY.txt "$folder"
  npm pack --silent --pack-destination "$out" "$folder" >/dev/null
done
