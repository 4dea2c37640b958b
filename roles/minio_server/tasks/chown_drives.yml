---
- name: chown_drives | Hand new drives to the running server
  # Make the MinIO user the owner of the new drives, so that the running server can use them. If MinIO is stopped, its systemd unit does this at the next start.
  ansible.builtin.command:
    argv: "{{ ['/usr/bin/python3', '/opt/minio/minio_drives.py', 'now', minio_server_user, minio_server_group] + __minio.server.paths }}"
  register: __minio_server_given
  changed_when: __minio_server_given.stdout | length > 0
  when:
    - __minio.server.has_replaced_drives
    - not ansible_check_mode
