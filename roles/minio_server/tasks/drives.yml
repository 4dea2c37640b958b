---
# New drives for a node that is there.
- name: drives | Mount the drives
  ansible.builtin.import_tasks: mount.yml

- name: drives | Tell the server which drives are new
  oracle1.minio.host:
    users: "{{ [__minio_server_account] }}"
    owner: root
    group: root
    files: "{{ __minio_server_drive_files | flatten }}"

- name: drives | Give them to a server that runs
  ansible.builtin.import_tasks: give_drives.yml
