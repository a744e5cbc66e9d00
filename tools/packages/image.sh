#!/usr/bin/env bash
# Writes target/packages/palette-maas-image.tar, a container image for this machine's processor, and runs what is in it. With a PLATFORM of the
# other processor the file is called palette-maas-image-arm64.tar or palette-maas-image-x64.tar.
set -euo pipefail
cd "$(dirname "$0")/../.."
machine=$(uname -m)
case $machine in x86_64) machine=x64 ;; aarch64) machine=arm64 ;; esac
PLATFORM=${PLATFORM:-linux-$machine}
export PLATFORM=${PLATFORM%-musl}-musl
. tools/packages/tools.sh
need skopeo 'sudo apt-get install skopeo'

processor=${platform#linux-} processor=${processor%-musl}
file=$PWD/target/packages/palette-maas-image.tar
[ "$processor" = "$machine" ] || file=${file%.tar}-$processor.tar
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
bash tools/packages/pack-command.sh "$work"
program=$work/palette-maas-linux-$processor
version=$(bash tools/packages/version.sh)
python tools/packages/image.py "$program" "${processor/x64/amd64}" "localhost/palette-maas:$version" "$file" \
    --created "$(git log -1 --format=%cI)" \
    ${REPOSITORY_URL:+--label "org.opencontainers.image.source=$REPOSITORY_URL"} \
    --label org.opencontainers.image.licenses=Apache-2.0 \
    --label "org.opencontainers.image.version=$version" \
    --label "org.opencontainers.image.revision=$(git rev-parse HEAD)"

# Docker and Podman read either of these two.
for archive in docker-archive oci-archive; do
    skopeo copy --quiet "$archive:$file" "dir:$work/$archive"
    layer=$(skopeo inspect --format '{{index .Layers 0}}' "dir:$work/$archive")
    mkdir "$work/root"
    tar --extract --directory "$work/root" --file "$work/$archive/${layer#sha256:}"
    mv "$work/root/palette-maas" "$program"
    rm -rf "$work/root"
done
bash tools/packages/try.sh "$work" command
ls -lh "$file"
