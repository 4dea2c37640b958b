---
# Every role depends on this one, so this task comes first in each playbook, and in each role on its own.
- name: Check the names of the variables
  oracle1.minio.variable_names:
  run_once: true
  tags: [always]
  register: __minio_names

# Ansible skips a run_once task for all hosts if the role's `when` is false for the first one.
- name: Check the names of the variables on each host
  oracle1.minio.variable_names:
  when: __minio_names is skipped
  tags: [always]
