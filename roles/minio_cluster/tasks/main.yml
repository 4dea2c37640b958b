---
# Every role depends on this one, so these tasks come first in each playbook, and in each role on its own.
# Ansible starts a process for each task and host, even to skip it, but not for `meta`.
- name: Skip a play that this run does not need
  ansible.builtin.meta: end_play
  when: __minio_skips_play | default(false)
  tags: [always]

- name: Go on if this run has checked the names
  ansible.builtin.meta: end_role
  # An old controller cannot load the model, and must get to the next task.
  when: __minio_names | default(hostvars.localhost.__minio_names) is defined and __minio.start.names_are_checked
  tags: [always]

- name: Check the version of Ansible and the names of the variables
  oracle1.minio.variable_names:
  run_once: true
  tags: [always]
  register: __minio_names

# Ansible evaluates this condition in its main process, so the workers of later tasks inherit what `preload` imports.
- name: Go on if the names were checked
  ansible.builtin.meta: end_role
  when: __minio_names | oracle1.minio.preload is not skipped
  tags: [always]

# Ansible skips a run_once task for all hosts if the role's `when` is false for the first one.
- name: Check the names of the variables on each host
  oracle1.minio.variable_names:
  tags: [always]

- name: Check the names of the variables in spite of --skip-tags always
  oracle1.minio.variable_names:
  when: "'always' in ansible_skip_tags"
