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
  when:
    - __minio_server_seen.facts.encryption.plain
    - __minio_server_has_key
    - minio_server_encryption == 'buckets'
    - "'minio_server_encryption' not in hostvars[inventory_hostname]"

- name: prepare | Copy the release, unless all nodes have the same intact binary
  ansible.builtin.include_tasks: stage.yml
  when: __minio_server_binaries | length != 1 or not __minio_server_binaries[0].endswith('  ' ~ __minio_server_release_binary)

- name: prepare | Configure the MinIO user, sysctls, files and systemd unit
  oracle1.minio.host:
    users: "{{ [__minio_server_account] }}"
    sysctl: "{{ __minio_server_sysctl if minio_server_tuning | bool else {} }}"
    kernel_files: "{{ __minio_server_kernel_files if minio_server_tuning | bool else {} }}"
    owner: root
    group: root
    files: "{{ __minio_server_files | flatten }}"
  register: __minio_server_kept

- name: prepare | Hand new drives to the running server
  ansible.builtin.import_tasks: chown_drives.yml
