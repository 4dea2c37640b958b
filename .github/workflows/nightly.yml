---
# The suites of `make test-nightly`, each on its own runner.
name: nightly
on:  # yamllint disable-line rule:truthy
  schedule:
    - cron: 17 1 * * *
  workflow_dispatch:
permissions:
  contents: read
jobs:
  suite:
    strategy:
      fail-fast: false
      matrix:
        machine: [ubuntu-24.04]
        suites:
          - lint docs meta sanity unit
          - server regression checker
          - upstream
          - arm64
          - modules clients
          - modules-awx modules-maintenance
          - modules-growth
          - sso
          - alerts
          - molecule-default
          - molecule-full
          - molecule-changes
          - molecule-operations
          - molecule-ordinary
          - molecule-debian13
          - molecule-topology
          - molecule-single
          - molecule-adopt
          - molecule-sites
          - molecule-offline
          - molecule-releases
          - molecule-adopt-short molecule-topology-short molecule-sites-short molecule-rocky9-short
          - molecule-rocky9
          - molecule-ubuntu2404
          - regression-extended
          - checker-extended
          - molecule-releases-extended
          - unit-extended
          - modules-extended
          - molecule-vm
          - molecule-arm64
          - molecule-rocky10
          - molecule-ubuntu2204
          - molecule-ubuntu2604
        include:
          - {machine: ubuntu-24.04-arm, suites: molecule-full}
          - {machine: ubuntu-24.04-arm, suites: molecule-changes}
          - {machine: ubuntu-24.04-arm, suites: molecule-arm64}
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 240
    steps:
      # Some tests check out earlier releases.
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/cache/restore@v5
        with:
          path: |
            ~/.cache/oracle1.minio/artifacts
            ~/.cache/go-build
            ~/go/pkg/mod
          key: binaries-${{ runner.arch }}-${{ hashFiles('roles/minio_cluster/files/releases.yml', 'patches/**') }}
      - run: sudo --preserve-env=HOME make test-nightly SUITES="${{ matrix.suites }}"
