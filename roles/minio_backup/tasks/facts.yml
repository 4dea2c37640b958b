---
- name: facts | Read this host's part of the schedule
  oracle1.minio.member_info:
  register: __minio_backup_seen
