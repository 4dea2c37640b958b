---
- name: Restart the backup timer
  ansible.builtin.systemd_service:
    name: "{{ __minio_backup_unit }}.timer"
    state: restarted
  listen: minio_backup timer
  when:
    - not ansible_check_mode
    - __minio_backup_timer_file in __minio_backup_kept.paths
