---
# Bring back an object or a bucket as it is on its replica, or as it was at a time (docs/restore.md).
#   ansible-playbook playbooks/retrieve.yml -i inventories/prod -e minio_retrieve_path=oracle1-backups/report.pdf
#     [-e minio_retrieve_time=2026-01-31T13:55+01:00]
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Bring back objects
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Refuse the variables of rewind.yml
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: other_variables
      vars:
        __minio_other_playbook: rewind

    - name: Plan the restore, and carry it out
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: recovery
      vars:
        __minio_recovery_step: retrieve
