#!/usr/bin/env bash
# node:test, the examples and strict TypeScript, against the package as npm installs it.
# With --hosts, runs only the tests with bundlers, other test runners and a registry.
# With --install, only installs the package.
# Needs Node >= 20.17 with npm, and a Rust toolchain. Everything is kept in target/node and node_modules/.
set -euo pipefail
cd "$(dirname "$0")"
say() { printf '\n== %s\n' "$*"; }

node -e 'const [a, b] = process.versions.node.split(".").map(Number); if (a < 20 || (a === 20 && b < 17)) { console.error(`Node ${process.versions.node} is too old: 20.17 or newer is needed`); process.exit(1) }'

[ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --no-audit --no-fund --loglevel=error
say 'native module and TypeScript facade'
bash build.sh "$(bash ../tools/build/compile.sh palette_maas_node)"

limit_ms=$((${TEST_TIME_LIMIT:-1200} * 1000))
source=$(realpath ..)
consumer=$source/target/node
packages=(ora@9.3.0 typescript@5.9.3)
if [ "${1:-}" = --hosts ]; then
  packages+=(vitest@4.1.12 jest@30.5.2 rxjs@7.8.2 eslint@9.39.5 typescript-eslint@8.77.0 esbuild@0.28.2 webpack@5.114.1
    react@19.3.1 react-dom@19.3.1 react-server-dom-webpack@19.3.1 @vercel/nft@1.11.23)
fi
mkdir -p "$consumer"
installed=$(cat "$consumer/packages" 2>/dev/null || true)
# After --hosts, --install has what it needs.
if [[ $installed != "${packages[*]}" && ! (${1:-} = --install && $installed = "${packages[*]} "*) ]]; then
  printf '{"name":"consumer","private":true,"type":"module"}\n' >"$consumer/package.json"
  npm install --prefix "$consumer" --no-audit --no-fund --loglevel=error "${packages[@]}"
  echo "${packages[*]}" >"$consumer/packages"
fi
# As npm lays them out. `make packages` installs the tarballs themselves.
modules=$consumer/node_modules
rm -rf "$modules/palette-maas" "$modules/@palette-maas" "$consumer"/{test,examples}
mkdir -p "$modules/palette-maas" "$modules/@palette-maas" "$consumer/examples"
cp -r dist schemas package.json README.md "$modules/palette-maas/"
cp -r native/* "$modules/@palette-maas/"
[ "${1:-}" = --install ] && exit
cp -r test "$consumer/test"
cp ../examples/node/*.mjs "$consumer/examples/"
cp ../examples/cluster.yaml "$consumer/"
node_test() { # FILE…
  say 'node:test'
  SOURCE=$source node --import "$consumer/test/time-limit.mjs" --test --test-timeout=$((2 * limit_ms)) "$@"
}
host_tests=(test/{libraries,package,publish}.test.mjs)
if [ "${1:-}" = --hosts ]; then
  cd "$consumer"
  node_test "${host_tests[@]}"
  say 'the helper for tests in vitest and jest'
  npx vitest run --testTimeout "$limit_ms" --hookTimeout "$limit_ms" --root . test/runners/vitest.test.mjs
  npx jest --testTimeout "$limit_ms" --rootDir . --testMatch '**/runners/jest.test.cjs'
  exit
fi
(
  cd "$consumer"
  rm "${host_tests[@]}"
  node_test test/*.test.mjs
  say 'examples'
  for example in examples/*.mjs; do node "$example"; done
)
say 'strict TypeScript over a consumer and an example'
cp ../examples/node/site-lifecycle.mts "$consumer/"
cp test/consumer.ts "$consumer/consumer.ts"
node_modules/.bin/tsc --strict --exactOptionalPropertyTypes --noUncheckedIndexedAccess --skipLibCheck false \
  --target es2022 --lib es2023,esnext.disposable --module nodenext --moduleResolution nodenext --typeRoots node_modules/@types --types node "$consumer/consumer.ts" \
  "$consumer/site-lifecycle.mts"
node "$consumer/site-lifecycle.mjs"
say 'Node: all passed'
