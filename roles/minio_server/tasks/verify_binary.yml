---
- name: verify_binary | Install the Python library for restarts
  ansible.builtin.import_tasks: library.yml

- name: verify_binary | Copy the release to the node
  ansible.builtin.import_tasks: stage.yml

- name: verify_binary | Read the checksum of the binary
  ansible.builtin.stat:
    path: "{{ __minio.server.binary }}"
    checksum_algorithm: sha256
  register: __minio_server_staged

- name: verify_binary | Read the version of the binary
  ansible.builtin.command:
    argv: ["{{ __minio.server.binary }}", --version]
  changed_when: false
  register: __minio_server_version
  when: __minio_server_staged.stat.exists

- name: verify_binary | Verify the checksum and version of the binary
  ansible.builtin.assert:
    that:
      - __minio.server.checksum is match(__minio_server_staged.stat.checksum)
      - __minio.release.name in __minio_server_version.stdout
    fail_msg: >-
      The binary {{ __minio.server.binary }} on {{ inventory_hostname }} is not the release {{ __minio.release.name }} with the checksum
      {{ __minio.server.checksum | split | first }}. Remove the binary's directory and run the playbook again. Nothing else was changed on the node.
    quiet: true
  when: not ansible_check_mode
