---
# Imported at the end of playbooks that change drives or pools.
- name: Show the capacity and the next step
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Show the capacity and the next step
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: pools/summary
      when: not ansible_check_mode
