---
# Send the replication of buckets again, after the other site has lost data. What waited during an outage goes by itself.
#   ansible-playbook playbooks/resync.yml -i inventories/prod [-e '{"minio_resync_buckets": ["oracle1-backups"]}']
- name: Reach the hosts, and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: api

- name: Replicate again
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Replicate everything again
      ansible.builtin.include_role:
        name: oracle1.minio.minio_operations
        tasks_from: resync

- name: Verify
  ansible.builtin.import_playbook: verify.yml
