---
# Resync bucket replication after the remote site has lost data. Not needed after an outage: queued objects replicate automatically.
#   ansible-playbook playbooks/resync.yml -i inventories/prod [-e '{"minio_resync_buckets": ["oracle1-backups"]}']
# With minio_resync_damaged or minio_resync_undone, it repairs only that path (docs/backup.md#repair-a-damaged-copy).
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: api

- name: Resync replication
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Check the replication targets
      ansible.builtin.include_role:
        name: oracle1.minio.minio_configure
        tasks_from: claim

    - name: Replicate all objects again, or repair some
      ansible.builtin.include_role:
        name: oracle1.minio.minio_operations
        tasks_from: resync

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
