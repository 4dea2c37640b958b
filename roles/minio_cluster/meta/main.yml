---
galaxy_info:
  author: The oracle1.minio maintainers
  description: Variables that all roles of the collection share
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
    - name: Ubuntu
      versions: [jammy, noble]
    - name: EL
      versions: ["9", "10"]
dependencies: []
