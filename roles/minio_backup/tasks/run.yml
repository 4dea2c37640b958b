---
- name: run | Make a backup now, if scheduled backups are installed
  # Start the same unit as the timer does, so that manual and scheduled backups are identical. The module waits until it finishes.
  # Only the backup host has that unit.
  ansible.builtin.systemd_service:
    name: "{{ __minio_backup_unit }}.service"
    state: started
  register: __minio_backup_made
  failed_when:
    - __minio_backup_made is failed
    - __minio_backup_made.msg is not search('Could not find the requested service')
