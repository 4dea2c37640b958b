---
# server_restart and minio-healer decrypt MinIO's list of connected drives with this library.
- name: library | Install python3-cryptography, or say how
  block:
    - name: library | Install python3-cryptography
      oracle1.minio.host:
        packages: [python3-cryptography]
      register: __minio_server_library
  rescue:
    - name: library | Fail if python3-cryptography is still missing
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }} needs the package python3-cryptography. Install it there with apt-get or dnf, and run the playbook again.
          For air-gapped hosts, see docs/offline.md. The installation failed with: {{ __minio_server_library.msg | default('') }}
      # A stopped server must start without a package mirror. server_restart then names the package.
      when: __minio_server_action | default('') != 'started'
