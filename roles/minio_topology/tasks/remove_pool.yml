---
# Alias for backward compatibility: these tasks have moved to the role minio_operations.
- name: remove_pool | Check that the pool is decommissioned
  ansible.builtin.import_role:
    name: oracle1.minio.minio_operations
    tasks_from: remove_pool
