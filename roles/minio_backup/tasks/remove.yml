---
- name: remove | Remove the backup script and timer, and keep the backups
  oracle1.minio.host:
    units:
      - {name: "{{ __minio_backup_unit }}.timer", state: stopped}
    files:
      - {path: "{{ __minio_backup_program_dir }}", state: absent}
      - {path: "{{ __minio_backup_settings_file | dirname }}", state: absent}
      - {path: "/etc/systemd/system/{{ __minio_backup_unit }}.service", state: absent}
      - {path: "{{ __minio_backup_timer_file }}", state: absent}
      - {path: "{{ __minio_backup_metrics_dir }}/oracle1_minio_backup.prom", state: absent}
