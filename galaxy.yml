namespace: oracle1
name: minio
version: 1.2.0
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
  awx.awx: ">=24.0.0"
  community.crypto: ">=2.20.0"
  community.general: ">=9.0.0"
  grafana.grafana: ">=6.0.0"
repository: https://github.com/oracle1/oracle1.minio
documentation: https://github.com/oracle1/oracle1.minio/tree/main/docs
homepage: https://github.com/oracle1/oracle1.minio
issues: https://github.com/oracle1/oracle1.minio/issues
build_ignore:
  - .*
  - Makefile
  - ansible.cfg
  - benchmarks
  - build
  - changelogs/.*
  - collections
  - docs
  - drift
  - execution-environment.yml
  - inventories/*/.*
  - inventories/demo
  - lab
  - molecule
  - patches/tools
  - playbooks/collections
  - requirements-dev.txt
  - site.yml
  - tests
  - "*.tar.gz"
