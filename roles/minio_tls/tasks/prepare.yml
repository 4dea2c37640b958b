---
- name: prepare | Install python3-cryptography, and create the TLS group and directories
  oracle1.minio.host:
    packages: "{{ __minio_tls_packages[ansible_facts.os_family] if minio_tls_source == 'private_ca' else [] }}"
    groups: ["{{ __minio_tls_group }}"]
    files:
      # Let all users traverse the parent directory, so that Prometheus can reach the certificates even if another role has restricted it.
      - {path: "{{ minio_tls_dir | dirname }}", state: directory, mode: a+x}
      - {path: "{{ minio_tls_dir }}/CAs", state: directory, owner: root, group: "{{ __minio_tls_group }}", mode: "0750"}
  register: __minio_tls_prepared
