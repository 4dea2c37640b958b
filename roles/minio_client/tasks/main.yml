---
# Alias for backward compatibility: these tasks have moved to the role minio_server.
- name: Install mc
  ansible.builtin.import_role:
    name: oracle1.minio.minio_server
    tasks_from: client
