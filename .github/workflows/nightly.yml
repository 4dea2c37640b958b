---
# The suites of `make test-nightly`, each on its own runner.
name: nightly
on:  # yamllint disable-line rule:truthy
  schedule:
    - cron: 17 1 * * *
  workflow_dispatch:
jobs:
  suite:
    strategy:
      fail-fast: false
      matrix:
        target:
          - lint docs sanity unit meta
          - integration clients
          - sso
          - server-check checker
          - upstream
          - arm64
          - molecule SCENARIO=full
          - molecule SCENARIO=ordinary
          - molecule SCENARIO=images
          - molecule SCENARIO=debian13
          - molecule SCENARIO=tls
          - molecule SCENARIO=operations
          - molecule SCENARIO=topology
          - molecule SCENARIO=adopt
          - molecule SCENARIO=offline
          - molecule SCENARIO=releases
          - molecule SCENARIO=sites
          - molecule SCENARIO=changes
          - molecule SCENARIO=vm
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      # Some tests check out earlier releases.
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/cache/restore@v4
        with:
          path: |
            ~/.cache/oracle1.minio/artifacts
            ~/.cache/go-build
            ~/go/pkg/mod
          key: binaries-${{ runner.arch }}-${{ hashFiles('roles/minio_cluster/files/releases.yml', 'patches/**') }}
      - run: sudo --preserve-env=HOME make --keep-going ${{ matrix.target }}
