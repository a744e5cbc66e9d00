# Packs and tries what is published, on every platform, when a version is tagged; then publishes it. Started by hand it publishes nothing.
# docs/development/releasing.md says how a release is made.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

# Two runs for one tag would upload the same.
concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false

env:
  RUSTUP_TOOLCHAIN: "1.95.0"
  # The sources name no repository. Published packages name the one in which this workflow runs.
  REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}

defaults:
  run:
    shell: bash

jobs:
  version:
    name: the tag is the version of the sources
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - if: github.ref_type == 'tag'
        run: bash tools/packages/version.sh --tag "$GITHUB_REF_NAME"

  test:
    needs: version
    uses: ./.github/workflows/test.yml

  # With the oldest Python and Node that are served.
  pack:
    name: pack for ${{ matrix.platform }}
    needs: version
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        include:
          # And what is the same for all platforms.
          - { platform: linux-x64, runner: ubuntu-24.04, everything: true }
          - { platform: linux-arm64, runner: ubuntu-24.04-arm }
          - { platform: linux-x64-musl, runner: ubuntu-24.04, needs: skopeo }
          - { platform: linux-arm64-musl, runner: ubuntu-24.04-arm, needs: skopeo }
          # Windows itself runs it below.
          - { platform: win32-x64, runner: ubuntu-24.04, pack_only: 1, needs: gcc-mingw-w64-x86-64-posix }
          - { platform: darwin-x64, runner: macos-15-intel }
          - { platform: darwin-arm64, runner: macos-15 }
    env:
      PLATFORM: ${{ !matrix.everything && matrix.platform || '' }}
      PACK_ONLY: ${{ matrix.pack_only }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.10"
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 20
          package-manager-cache: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - if: matrix.needs
        run: sudo apt-get update && sudo apt-get install --yes "$NEEDS"
        env:
          NEEDS: ${{ matrix.needs }}
      - run: python3 tools/packages/set_repository.py "$REPOSITORY_URL" "$GITHUB_SHA"
      - run: make packages
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: packages-${{ matrix.platform }}
          path: target/packages/${{ matrix.platform }}
          if-no-files-found: error
          overwrite: true
      - if: endsWith(matrix.platform, '-musl')
        run: make image
      - if: endsWith(matrix.platform, '-musl')
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: image-${{ matrix.platform }}
          path: target/packages/palette-maas-image.tar
          if-no-files-found: error
          overwrite: true

  try:
    name: try ${{ matrix.what }} on ${{ matrix.runner }}
    needs: pack
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15-intel, macos-15, windows-2025]
        what: [python node command]
        include:
          - { runner: ubuntu-24.04, what: sources }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.x"
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: latest
          package-manager-cache: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: packages-*
          path: packages
          merge-multiple: true
      - run: |
          # shellcheck disable=SC2086 # Each word is a package.
          bash tools/packages/try.sh packages $WHAT
        env:
          WHAT: ${{ matrix.what }}

  crates:
    name: compile the crates as they are published
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: python3 tools/packages/set_repository.py "$REPOSITORY_URL" "$GITHUB_SHA"
      - run: cargo publish --dry-run --workspace --locked --allow-dirty

  # Each of these can be run again: what is on the registry already is left out.
  pypi:
    name: publish on PyPI
    if: github.event_name == 'push'
    needs: [test, pack, try, crates]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      id-token: write # PyPI trusts this workflow: there is no key to keep.
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: packages-*
          path: packages
          merge-multiple: true
      - run: mkdir dist && mv packages/palette_maas-* dist
      - uses: pypa/gh-action-pypi-publish@cef221092ed1bacb1cc03d23a2d87d1d172e277b # v1.14.0
        with:
          skip-existing: true

  npm:
    name: publish on npm
    if: github.event_name == 'push'
    needs: [test, pack, try, crates]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: read
      id-token: write # npm trusts this workflow once the packages exist.
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
          package-manager-cache: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: packages-*
          path: packages
          merge-multiple: true
      - run: bash tools/packages/publish-npm.sh packages
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}

  github:
    name: attach the command to the release
    if: github.event_name == 'push'
    needs: [test, pack, try, crates]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: packages-*
          path: packages
          merge-multiple: true
      - run: |
          sed "1,/^## ${GITHUB_REF_NAME#v}\$/d; /^## /,\$d" CHANGELOG.md > notes.md
          case $GITHUB_REF_NAME in *-*) prerelease=true ;; *) prerelease=false ;; esac
          gh release view "$GITHUB_REF_NAME" ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md --prerelease=$prerelease
          gh release upload "$GITHUB_REF_NAME" --clobber THIRD-PARTY.txt packages/palette-maas-*64{,.exe,.sha256,.exe.sha256}
        env:
          GH_TOKEN: ${{ github.token }}

  image:
    name: publish the image
    if: github.event_name == 'push'
    needs: [test, pack, try, crates]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: image-*
          path: images
      - run: podman login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
        env:
          TOKEN: ${{ github.token }}
      - run: bash tools/packages/publish-image.sh "ghcr.io/$GITHUB_REPOSITORY" images/*/palette-maas-image.tar

  crates-io:
    name: publish on crates.io
    if: github.event_name == 'push'
    needs: [test, pack, try, crates]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    environment: release
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: python3 tools/packages/set_repository.py "$REPOSITORY_URL" "$GITHUB_SHA"
      - run: bash tools/packages/publish-crates.sh
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
