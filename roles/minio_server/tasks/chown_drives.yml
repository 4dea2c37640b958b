---
- name: chown_drives | Hand new drives to the running server
  # Make the MinIO user the owner of the new drives, so that the running server can use them. If MinIO is stopped, its systemd unit does this at the next start.
  ansible.builtin.command:
    argv: "{{ ['/usr/bin/python3', __minio_server_drives_program, 'now', minio_server_user, minio_server_group] + __minio_server_paths }}"
  register: __minio_server_given
  changed_when: __minio_server_given.stdout | length > 0
  when:
    - __minio_server_empty_drives.mounted | length > 0
    - __minio_server_empty_drives.new | length == 0
    - not ansible_check_mode
