---
# Alias for backward compatibility: these tasks have moved to the role minio_operations.
- name: heal | Wait until the drives are healed
  ansible.builtin.import_role:
    name: oracle1.minio.minio_operations
    tasks_from: drives/heal
