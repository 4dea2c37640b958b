---
# The tests upgrade to the patched build later (molecule/shared/tests/test_05_resilience.py).
- name: Converge without security patches
  ansible.builtin.import_playbook: ../../site.yml
  vars:
    minio_release_corrections: []
