---
# Alias for backward compatibility: these tasks have moved to the role minio_operations.
- name: switch | Restart the nodes with the new list of pools
  ansible.builtin.import_role:
    name: oracle1.minio.minio_operations
    tasks_from: pools/switch
