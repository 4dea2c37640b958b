---
- name: keep | Schedule the backups
  ansible.builtin.import_tasks: schedule.yml

# The result goes to the alerts. An unreachable off-site server must not fail the run.
- name: keep | Start a backup, because this host has reported none, or the backup site may lack one
  ansible.builtin.systemd_service:
    name: "{{ __minio_backup_unit }}.service"
    state: started
    no_block: true
  when:
    - inventory_hostname == __minio_backup_host
    - >-
      not __minio_backup_seen.member.backup.timer or __minio_backup_seen.member.backup.unreported
      or __minio_backup_to_site and __minio_backup_settings_file in __minio_backup_kept.paths
    - not ansible_check_mode
