---
# Installs and configures MinIO without starting or restarting it.
- name: prepare | Mount the drives
  ansible.builtin.import_tasks: mount.yml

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
