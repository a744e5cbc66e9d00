#!/usr/bin/env bash
# Usage: publish-image.sh NAME FILE...
# Publishes the container images in the files as one multi-architecture image. NAME includes the registry, but no tag.
# OPTIONS can hold options for `podman manifest push`.
set -euo pipefail
version=$(bash "$(dirname "$0")/version.sh")
# Image names are lowercase, but the names of GitHub repositories need not be.
name=${1,,}
shift
podman manifest rm "$name:$version" 2>/dev/null || true
podman manifest create "$name:$version"
for image; do
    podman manifest add "$name:$version" "oci-archive:$image"
done
# Nobody gets a version such as 1.0.0-rc.1 who did not ask for it.
case $version in *-*) tags=("$version") ;; *) tags=("$version" latest) ;; esac
for tag in "${tags[@]}"; do
    # shellcheck disable=SC2086 # Each word is an option.
    podman manifest push --all ${OPTIONS:-} "$name:$version" "docker://$name:$tag"
done
