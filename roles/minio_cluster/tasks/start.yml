---
# Roles import this first. After preflight it starts no process, unlike Ansible's own validation, which the playbooks turn off.
- name: start | Go on if preflight has run
  ansible.builtin.meta: end_role
  when: __minio.start.values_are_checked and not __minio.start.is_alone

- name: start | Validate the role's variables
  ansible.builtin.validate_argument_spec:
    argument_spec: "{{ __minio.start.argument_spec }}"
  when: not __minio.start.values_are_checked

- name: start | Run preflight if the role runs on its own
  ansible.builtin.include_role:
    name: oracle1.minio.minio_preflight
    tasks_from: alone
  when: __minio.start.is_alone
