---
# Decommission a pool: move its objects to the other pools. Then remove the pool with remove_pool.yml.
# If the run is interrupted, run it again to resume waiting.
#   ansible-playbook playbooks/decommission.yml -i inventories/prod -e minio_topology_pool=2
#     [-e minio_topology_stop=true] [-e minio_topology_recommission=true]
- name: Run preflight checks
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all

- name: Decommission a pool
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Move the pool's objects to the other pools
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: decommission

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml

- name: Show the capacity and the next step
  ansible.builtin.import_playbook: _capacity.yml
