---
# Alias for backward compatibility: these tasks have moved to the role minio_operations.
- name: emptied | Check that no readable object is left on the drives
  ansible.builtin.import_role:
    name: oracle1.minio.minio_operations
    tasks_from: pools/check_emptied
