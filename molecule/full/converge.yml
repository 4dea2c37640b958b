---
# Install the unpatched MinIO build first, so that molecule/shared/tests/test_05_resilience.py can test the upgrade to
# the patched build.
- name: Converge without security patches
  ansible.builtin.import_playbook: ../../site.yml
  vars:
    minio_release_corrections: []
