---
# Installs and configures MinIO without starting or restarting it.
- name: prepare | Mount the drives
  ansible.builtin.import_tasks: mount.yml

- name: prepare | Never enable encryption by default on an installed node
  # Preflight checks this earlier, but a run can skip it.
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} was installed without encryption at rest, which cannot be turned off again. Set minio_server_encryption
      to buckets or none in group_vars/all (docs/encryption.md#switch-it-on-in-an-existing-cluster).
  when: __minio.server.would_encrypt_by_default

- name: prepare | Copy the release, unless all nodes have the same intact binary
  ansible.builtin.include_tasks: stage.yml
  when: not __minio.server.is_staged

- name: prepare | Configure the MinIO user, sysctls, files and systemd unit
  oracle1.minio.host:
    users: "{{ [__minio_server_account] }}"
    sysctl: "{{ __minio_server_sysctl if minio_server_tuning | bool else {} }}"
    kernel_files: "{{ __minio_server_kernel_files if minio_server_tuning | bool else {} }}"
    owner: root
    group: root
    files:
      - each: server.name_files
      - files: "{{ __minio_server_files }}"
  register: __minio_server_kept

- name: prepare | Hand new drives to the running server
  ansible.builtin.import_tasks: chown_drives.yml
