---
# CI runs only make targets, so you can run the same tests on any machine.
name: test
on:  # yamllint disable-line rule:truthy
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  gate:
    strategy:
      fail-fast: false
      matrix:
        machine: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      # Cache the MinIO binaries, and the Go files for building tests/server/checker.
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/oracle1.minio/artifacts
            ~/.cache/go-build
            ~/go/pkg/mod
          key: binaries-${{ runner.arch }}-${{ hashFiles('roles/minio_cluster/files/releases.yml', 'patches/**') }}
      - run: sudo --preserve-env=HOME make test
      - run: sudo chown -R "$USER" ~/.cache ~/go

  distributions:
    strategy:
      fail-fast: false
      matrix:
        machine: [ubuntu-24.04, ubuntu-24.04-arm]
        image: [debian12, debian13, ubuntu2204, ubuntu2404, ubuntu2604, rockylinux9, rockylinux10]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/cache/restore@v5
        with:
          path: |
            ~/.cache/oracle1.minio/artifacts
            ~/.cache/go-build
            ~/go/pkg/mod
          key: binaries-${{ runner.arch }}-${{ hashFiles('roles/minio_cluster/files/releases.yml', 'patches/**') }}
      - run: sudo --preserve-env=HOME,MOLECULE_IMAGE,MOLECULE_GRAFANA_APT make molecule
        env:
          MOLECULE_IMAGE: docker.io/geerlingguy/docker-${{ matrix.image }}-ansible:latest
          MOLECULE_GRAFANA_APT: https://apt.grafana.com
