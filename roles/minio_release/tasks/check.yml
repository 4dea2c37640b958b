---
# Alias for backward compatibility: these tasks have moved to the role minio_preflight.
- name: check | Check that the release is in the catalogue
  ansible.builtin.import_role:
    name: oracle1.minio.minio_preflight
    tasks_from: release
