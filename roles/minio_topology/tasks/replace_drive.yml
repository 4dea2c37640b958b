---
# Alias for backward compatibility: these tasks have moved to the role minio_operations.
- name: replace_drive | Replace a drive
  ansible.builtin.import_role:
    name: oracle1.minio.minio_operations
    tasks_from: replace_drive
