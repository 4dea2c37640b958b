---
# Alias for backward compatibility: these tasks have moved to the role minio_report.
- name: Collect the diagnostic archive
  ansible.builtin.import_role:
    name: oracle1.minio.minio_report
    tasks_from: diagnose
