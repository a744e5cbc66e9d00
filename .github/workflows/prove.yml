# Weekly checks that take too long for every change: the engine's searches, the tests against real Kubernetes and Cluster
# API controllers, the build of the benchmarks, and the compatibility of the Rust API with the last release.
name: prove
on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  prove:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: Swatinem/rust-cache@c19371144df3bb44fab255c43d04cbc2ab54d1c4 # v2.9.1
      - run: make prove
      - run: make explore

  benchmarks:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: Swatinem/rust-cache@c19371144df3bb44fab255c43d04cbc2ab54d1c4 # v2.9.1
      - run: make lint-benchmarks

  cluster-api:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
        with:
          go-version-file: tests/management-cluster/server/go.mod
          cache-dependency-path: tests/management-cluster/server/go.sum
      - uses: Swatinem/rust-cache@c19371144df3bb44fab255c43d04cbc2ab54d1c4 # v2.9.1
      - run: make cluster-api

  kubernetes:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: Swatinem/rust-cache@c19371144df3bb44fab255c43d04cbc2ab54d1c4 # v2.9.1
      - run: PATH=$PATH:$CONDA/bin make kubernetes
      - run: |
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/helm" --override-channels --channel conda-forge kubernetes-helm
      - run: PATH=$RUNNER_TEMP/helm/bin:$PATH make helm

  rust-api:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: taiki-e/install-action@ba47c86ac325773530516bb756137ac718732518 # v2.86.5
        with:
          tool: cargo-semver-checks@0.50.0
      # What stood on `main` before the first release counts as released. `palette-maas` re-exports these whole, and the tool looks at one crate at a time.
      # `testbed` is left out: what it re-exports of `testbed-maas` would be reported as missing.
      - run: >
          cargo semver-checks --baseline-rev 2eb9a4c --release-type minor
          --package lifecycle-core --package lifecycle-driver --package maas-client
          --package palette-client --package sdk-transport
      # This commit added machine pools and Cluster API. `make test` checks its record in tests/fixtures/api-c788ab80.
      - run: >
          cargo semver-checks --baseline-rev c788ab80 --release-type minor
          --package cluster-api --package lifecycle-core --package lifecycle-driver
          --package maas-client --package palette-client --package sdk-transport
      # This commit has adoption and add-on profiles. `make test` checks its record in tests/fixtures/api-fb5407d9.
      - run: >
          cargo semver-checks --baseline-rev fb5407d9 --release-type minor
          --package cluster-api --package lifecycle-core --package lifecycle-driver
          --package maas-client --package palette-client --package sdk-transport
      # This commit has profile documents, fencing and maintenance windows. `make test` checks its record in tests/fixtures/api-795c9fb8.
      - run: >
          cargo semver-checks --baseline-rev 795c9fb8 --release-type minor
          --package cluster-api --package lifecycle-core --package lifecycle-driver
          --package maas-client --package palette-client --package sdk-transport
      # This commit has document sets and gateway bootstraps. `make test` checks its record in tests/fixtures/api-1ba6fa57.
      - run: >
          cargo semver-checks --baseline-rev 1ba6fa57 --release-type minor
          --package cluster-api --package lifecycle-core --package lifecycle-driver
          --package maas-client --package palette-client --package sdk-transport
      # This commit has concurrent documents and role bindings. `make test` checks its record in tests/fixtures/api-57d45a7a.
      - run: >
          cargo semver-checks --baseline-rev 57d45a7a --release-type minor
          --package cluster-api --package lifecycle-core --package lifecycle-driver
          --package maas-client --package palette-client --package sdk-transport
      # This commit has gateway upgrades with a plan. `make test` checks its record in tests/fixtures/api-a4b558b9.
      - run: >
          cargo semver-checks --baseline-rev a4b558b9 --release-type minor
          --package cluster-api --package lifecycle-core --package lifecycle-driver
          --package maas-client --package palette-client --package sdk-transport
      # This commit manages Palette clusters without MAAS access. `make test` checks its record in tests/fixtures/api-01e37fc1.
      - run: >
          cargo semver-checks --baseline-rev 01e37fc1 --release-type minor
          --package cluster-api --package lifecycle-core --package lifecycle-driver
          --package maas-client --package palette-client --package sdk-transport
