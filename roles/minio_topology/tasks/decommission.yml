---
# Alias for backward compatibility: these tasks have moved to the role minio_operations.
- name: decommission | Move the objects of a pool to the others
  ansible.builtin.import_role:
    name: oracle1.minio.minio_operations
    tasks_from: decommission
