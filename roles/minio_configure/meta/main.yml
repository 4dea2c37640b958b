---
galaxy_info:
  author: The oracle1.minio maintainers
  description: Buckets, policies, users and service accounts of a MinIO cluster, from a manifest
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
    - name: Ubuntu
      versions: [jammy, noble]
    - name: EL
      versions: ["9", "10"]
dependencies:
  - role: oracle1.minio.minio_cluster
