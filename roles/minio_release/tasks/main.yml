---
# Alias for backward compatibility: these tasks have moved to the role minio_server.
- name: Download or build the releases
  ansible.builtin.import_role:
    name: oracle1.minio.minio_server
    tasks_from: release
