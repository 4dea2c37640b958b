---
# Compare the copies of every object and restore what is missing or damaged. `deep` verifies every checksum and reads all data.
#   ansible-playbook playbooks/heal.yml -i inventories/prod [-e minio_heal_scan=deep] [-e '{"minio_heal_buckets": ["oracle1-backups"]}']
- name: Reach the hosts, and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: api

- name: Repair stored data
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Check and repair all buckets
      ansible.builtin.include_role:
        name: oracle1.minio.minio_operations
        tasks_from: heal

- name: Verify
  ansible.builtin.import_playbook: verify.yml
