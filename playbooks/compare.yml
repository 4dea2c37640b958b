---
# Compare the buckets with their replicas, and fail for all that would stop a restore. It only reads (docs/backup.md).
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Compare the buckets with their replicas
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Run the comparison
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: recovery
      vars:
        __minio_recovery_step: compare
