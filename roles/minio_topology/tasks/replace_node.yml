---
# Alias for backward compatibility: these tasks have moved to the role minio_operations.
- name: replace_node | Check that the other nodes can rebuild a node
  ansible.builtin.import_role:
    name: oracle1.minio.minio_operations
    tasks_from: replace_node
