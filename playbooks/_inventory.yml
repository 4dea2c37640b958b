---
# Imported by playbooks that do not begin with preflight. After a mistyped -i, their plays would match no host, and succeed.
- name: Check the inventory
  hosts: "{{ '!all' if groups['minio_server'] | default([]) else 'localhost' }}"
  strategy: linear
  connection: local
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Require at least one node in the inventory
      ansible.builtin.import_role:
        name: oracle1.minio.minio_preflight
        tasks_from: inventory
        rolespec_validate: false
      tags: [always]
