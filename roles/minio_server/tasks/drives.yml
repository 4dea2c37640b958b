---
# Adds replacement drives to an installed node.
- name: drives | Check the drives
  ansible.builtin.import_tasks: facts.yml

- name: drives | Format and mount the drives that need it
  ansible.builtin.include_tasks: mount_drives.yml
  when: __minio.server.must_mount

- name: drives | Mark the new drives and create their bucket directories
  oracle1.minio.host:
    users: "{{ [__minio_server_account] }}"
    owner: root
    group: root
    files: "{{ __minio_server_drive_files }}"

- name: drives | Hand the new drives to the running server
  ansible.builtin.import_tasks: chown_drives.yml
