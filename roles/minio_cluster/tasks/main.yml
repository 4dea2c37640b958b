---
# Every role depends on this one, so this task comes first in each playbook, and in each role on its own.
- name: Check the names of the variables
  oracle1.minio.variable_names:
  run_once: true
  tags: [always]
