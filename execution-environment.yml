---
# The image in which AWX runs these playbooks, with MinIO's binaries inside, so that jobs need not build them:
#   make execution-environment
#   docker build -t registry.example.com/minio-ee:1 build/execution-environment
version: 3
images:
  base_image:
    name: quay.io/centos/centos:stream10
dependencies:
  python_interpreter:
    package_system: python3
  ansible_core:
    package_pip: ansible-core>=2.19
  ansible_runner:
    package_pip: ansible-runner
  galaxy: requirements.yml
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
