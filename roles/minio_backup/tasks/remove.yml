---
- name: remove | Remove the backup script and timer, and keep the backups
  oracle1.minio.host:
    units: "{{ __minio_backup_stopped }}"
    files: "{{ __minio_backup_removed + __minio_backup_unrecorded }}"
  vars:
    __minio_backup_unrecorded:
      - {path: "{{ __minio_backup_record_file }}", state: absent}
      - {path: "{{ __minio_backup_schedule_metric }}", state: absent}
