---
# Bring back an object or a bucket from its replica, with all versions and locks (docs/backup.md).
#   ansible-playbook playbooks/retrieve.yml -i inventories/prod -e minio_retrieve_path=oracle1-backups/report.pdf
- name: Bring back objects from their replica
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Copy the missing versions
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: recovery
      vars:
        __minio_recovery_step: retrieve
