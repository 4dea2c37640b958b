---
# Adds replacement drives to an installed node.
- name: drives | Mount the drives
  ansible.builtin.import_tasks: mount.yml

- name: drives | Mark the new drives and create their bucket directories
  oracle1.minio.host:
    users: "{{ [__minio_server_account] }}"
    owner: root
    group: root
    files: "{{ __minio_server_drive_files }}"

- name: drives | Hand the new drives to the running server
  ansible.builtin.import_tasks: chown_drives.yml
