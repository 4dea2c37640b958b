---
# Move objects from full pools to emptier ones, as after expand.yml. The servers continue when this run ends.
# Stop all clients that write first.
#   ansible-playbook playbooks/rebalance.yml -i inventories/prod -e minio_topology_writes_stopped=true
#     [-e minio_topology_set_aside=true] [-e minio_topology_stop=true]
- name: Check the inventory and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all

- name: Spread objects over all pools
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Move objects between the pools
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: rebalance

- name: Verify
  ansible.builtin.import_playbook: verify.yml
