---
# Add a pool: append it to minio_server_pools, its hosts to the group minio_server, and run this.
#   ansible-playbook playbooks/expand.yml -i inventories/prod
- name: Check the inventory and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all
    __minio_preflight_pools_change: append

- name: Ask the cluster for its state
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Refuse hosts that cannot form a pool
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: pools/compare
      vars:
        __minio_topology_kind: append

# The others must know the new hosts, too.
- name: Prepare the hosts
  ansible.builtin.import_playbook: prepare.yml

- name: Prepare the nodes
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

    - name: Install the client
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: client

- name: Add the pool to all nodes
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restart the nodes with the new list of pools
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: pools/switch
      vars:
        __minio_topology_kind: append

    - name: Give the healers the new list of nodes
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: healer

- name: Add the new nodes to the load balancers
  hosts: minio_lb
  strategy: linear
  gather_facts: false
  become: true
  roles:
    - role: oracle1.minio.minio_lb

- name: Update monitoring
  ansible.builtin.import_playbook: monitoring.yml

- name: Verify
  ansible.builtin.import_playbook: verify.yml
