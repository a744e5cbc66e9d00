#!/usr/bin/env bash
# Publishes the npm packages in the folder PACKAGES whose version is not on the registry yet. Further arguments go to npm.
set -euo pipefail
# The path must be absolute, because npm takes `packages/x.tgz` for a GitHub repository.
packages=$(CDPATH='' cd "$1" && pwd)
shift
if [ -n "${NPM_TOKEN:-}" ]; then
    # Only if there is one: without, npm shows the registry which workflow it runs in.
    NPM_CONFIG_USERCONFIG=$(mktemp)
    export NPM_CONFIG_USERCONFIG
    # shellcheck disable=SC2016
    echo '//registry.npmjs.org/:_authToken=${NPM_TOKEN}' >"$NPM_CONFIG_USERCONFIG"
fi

# First the native parts, which the other package names.
for package in "$packages"/palette-maas-{[a-z]*,[0-9]*}.tgz; do
    # shellcheck disable=SC2016
    name=$(tar --extract --to-stdout --file "$package" package/package.json | node -p 'const { name, version } = JSON.parse(fs.readFileSync(0)); `${name}@${version}`')
    if [ -n "$(npm view "$name" version 2>/dev/null)" ]; then
        echo "$name is published already"
        continue
    fi
    # `npm install` must not select a prerelease such as 1.0.0-rc.1. Names have hyphens too, so test the version.
    case ${name##*@} in *-*) tag=next ;; *) tag=latest ;; esac
    npm publish --access public --tag "$tag" "$@" "$package"
done
