---
# The image in which AWX runs these playbooks, with MinIO's binaries inside, so that jobs need not build them:
#   make execution-environment
#   docker build -t registry.example.com/minio-ee:1 build/execution-environment
version: 3
images:
  base_image:
    name: quay.io/fedora/fedora:45  # Its python3 is 3.15.
# Ansible and the collections have the versions that the tests use.
dependencies:
  python_interpreter:
    package_system: python3
  ansible_core:
    package_pip: ansible-core==2.22.1
  ansible_runner:
    package_pip: ansible-runner
  galaxy:
    collections:
      - {name: ansible.posix, version: "2.2.2"}
      - {name: community.crypto, version: "3.6.0"}
      - {name: community.general, version: "14.1.0"}
      - {name: grafana.grafana, version: "6.2.0"}
  python: requirements.txt
  system:
    - openssh-clients [platform:rpm]
    - openssl [platform:rpm]
    - git-core [platform:rpm]
additional_build_files:
  - src: build/artifacts
    dest: minio
additional_build_steps:
  append_final:
    - COPY _build/minio /usr/share/oracle1.minio/artifacts
