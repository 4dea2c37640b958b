---
# Take a pool out that decommission.yml has emptied: remove it from minio_server_pools, move its hosts from the group minio_server to
# the group minio_decommissioned, and run this. Their servers are stopped; what is on their drives stays.
#   ansible-playbook playbooks/remove_pool.yml -i inventories/prod
- name: Check the inventory and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all
    __minio_preflight_pools_change: remove

- name: Ask the cluster for its state
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Refuse to remove a pool that contains objects
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: remove_pool
      vars:
        __minio_topology_kind: remove

- name: Check the drives of the pool
  hosts: minio_decommissioned
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Refuse to remove what clients can still read
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: pools/check_emptied

- name: Remove roles that the inventory no longer has
  ansible.builtin.import_playbook: _leave.yml

- name: Remove the pool's nodes from the load balancers
  hosts: minio_lb
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Write the new list of nodes, and leave drained ones drained
      ansible.builtin.import_role:
        name: oracle1.minio.minio_lb
        tasks_from: configure

- name: Remove the pool from all nodes
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Prepare the hosts without restarting anything
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: prepare

    - name: Restart the nodes with the new list of pools
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: pools/switch
      vars:
        __minio_topology_kind: remove

    - name: Give the healers the new list of nodes
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: healer

- name: Stop the nodes of the pool
  hosts: minio_decommissioned
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Stop the server
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: stop

- name: Update monitoring
  ansible.builtin.import_playbook: monitoring.yml

- name: Verify
  ansible.builtin.import_playbook: verify.yml
