---
# Alias for backward compatibility: these tasks have moved to the role minio_report.
- name: Run health checks and an S3 round trip
  ansible.builtin.import_role:
    name: oracle1.minio.minio_report
    tasks_from: verify
