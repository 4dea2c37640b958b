namespace: oracle1
name: minio
version: 2.0.0
readme: README.md
authors:
  - The oracle1.minio maintainers
description: Deploy, verify and operate a highly available MinIO cluster on bare metal and VMs
license:
  - GPL-3.0-or-later
  - AGPL-3.0-or-later
tags: [minio, s3, object_storage, storage, cluster, monitoring]
dependencies:
  ansible.posix: ">=1.5.4"
  community.crypto: ">=2.20.0"
  community.general: ">=9.0.0"
  grafana.grafana: ">=6.0.0"
# A placeholder, because Galaxy requires this key. Set it before you publish.
repository: https://git.example.com/oracle1.minio
build_ignore:
  - .*
  - Makefile
  - ansible.cfg
  - benchmarks
  - build
  - changelogs/.*
  - collections
  - docs/*.css
  - docs/*.json
  - docs/*.py
  - docs/coverage.yml
  - drift
  - execution-environment.yml
  - inventories/*/.*
  - inventories/demo
  - lab
  - molecule
  - patches/tools
  - patches/versions.yml
  - playbooks/collections
  - requirements-dev.txt
  - site.yml
  - tests
  - "*.tar.gz"
