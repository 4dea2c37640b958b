---
# Installs and configures MinIO without starting or restarting it.
- name: prepare | Check the drives
  ansible.builtin.import_tasks: facts.yml
  vars:
    __minio_server_known: "{{ __minio_server_read | default({}) }}"

- name: prepare | Provide the drives and the release, or show what is deferred while a node is down
  ansible.builtin.include_tasks: "{{ 'report_pending' if __minio.is_frozen else 'provide' }}.yml"
  when: __minio.is_frozen or not __minio.server.is_provided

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
  when: not __minio.is_frozen

- name: prepare | Hand new drives to the running server
  ansible.builtin.import_tasks: chown_drives.yml
  when: not __minio.is_frozen
