---
# Heal the cluster: check every object and repair missing or damaged parts. A `deep` scan reads all data and verifies every checksum.
#   ansible-playbook playbooks/heal.yml -i inventories/prod [-e minio_heal_scan=deep] [-e '{"minio_heal_buckets": ["oracle1-backups"]}']
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: api

- name: Heal the cluster
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Heal the buckets
      ansible.builtin.include_role:
        name: oracle1.minio.minio_operations
        tasks_from: heal

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
