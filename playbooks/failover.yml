---
# Let the other site serve this site's applications (docs/replication.md). It works while this site is down.
# With --check, it reports whether a failover would work.
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Fail over to the standby
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Run the failover
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: recovery
      vars:
        __minio_recovery_step: failover
