---
# Empty a pool, as the first of two steps to take it out; remove_pool.yml is the second. An interrupted run is watched on by the next.
# Stop all clients that write first.
#   ansible-playbook playbooks/decommission.yml -i inventories/prod -e minio_topology_pool=2 -e minio_topology_writes_stopped=true
#     [-e minio_topology_set_aside=true] [-e minio_topology_stop=true]
- name: Check the inventory and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all

- name: Empty a pool
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Move its objects to the other pools
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: decommission

- name: Verify
  ansible.builtin.import_playbook: verify.yml
