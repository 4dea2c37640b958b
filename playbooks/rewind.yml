---
# Restore a versioned bucket to an earlier time. Removes no version. With --check, it shows the plan.
#   ansible-playbook playbooks/rewind.yml -i inventories/prod -e minio_rewind_bucket=oracle1-backups -e minio_rewind_time=2026-01-31T13:55+01:00
# It is retrieve.yml with a time, and hides the newer keys. It needs neither SSH nor the cluster's lock.
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Restore a bucket to an earlier time
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Restore the keys that differ
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: rewind
