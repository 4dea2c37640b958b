---
# Rebalance objects from full pools to emptier ones, for example after expand.yml. MinIO continues if this run is interrupted.
#   ansible-playbook playbooks/rebalance.yml -i inventories/prod
#     [-e minio_topology_stop=true]
- name: Validate the variables and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all

- name: Rebalance the pools
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Move objects between the pools
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: rebalance

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml

- name: Show the capacity and the next step
  ansible.builtin.import_playbook: _capacity.yml
