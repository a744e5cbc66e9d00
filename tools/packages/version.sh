#!/usr/bin/env bash
# Prints the version of the sources; fails if their files disagree about it. With a VERSION it writes that one into all of them;
# with `--tag TAG` it fails unless TAG and the changelog are for this version.
set -euo pipefail
cd "$(dirname "$0")/../.."
fail() { echo "$1" >&2; exit 1; }

# Every line that has it, as `FILE: VERSION`.
versions() {
    sed -nE 's/^(version =|[a-z-]+ = \{ path =).*"=?([0-9][^"]*)".*/Cargo.toml: \2/p' Cargo.toml
    for file in package.json bindings-node/package.json; do
        sed -nE "s|^  \"version\": \"(.*)\",|$file: \1|p" "$file"
    done
    sed -nE 's|.* image: .*:(.*)|deploy/kubernetes.yaml: \1|p' deploy/kubernetes.yaml
}

if [ $# = 1 ]; then
    [[ $1 =~ ^[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.]+)?$ ]] || fail "$1 is no version such as 1.2.3"
    version=$1 perl -pi -e 's/(version = "=?)[^"]*/$1$ENV{version}/ if /^version =|^[a-z-]+ = \{ path =/' Cargo.toml
    for folder in . bindings-node; do
        (cd "$folder" && npm version --no-git-tag-version --allow-same-version --silent "$1" >/dev/null)
    done
    version=$1 perl -pi -e 's|( image: .*:).*|$1$ENV{version}|' deploy/kubernetes.yaml
    cargo update --workspace --quiet
fi

version=$(versions | sed 's/.*: //' | sort -u)
[[ $version != *$'\n'* ]] || fail "These files disagree about the version:"$'\n'"$(versions | sort | uniq -c)"
if [ "${1:-}" = --tag ]; then
    [ "$2" = "v$version" ] || fail "The tag $2 is not for these sources, whose version is $version. \`bash tools/packages/version.sh ${2#v}\` changes it."
    grep -q "^## $version\$" CHANGELOG.md || fail "CHANGELOG.md has no section \"## $version\""
fi
echo "$version"
