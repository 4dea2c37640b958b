---
# Expand the cluster with a pool of new drives or new hosts. First append it to minio_server_pools (docs/topology.md).
#   ansible-playbook playbooks/expand.yml -i inventories/prod
- name: Validate the variables and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all
    __minio_preflight_pools_change: append

- name: Read the cluster state
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Validate the new pool
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: pools/compare
      vars:
        __minio_topology_kind: append

# Runs on all hosts, because the existing hosts must accept connections from the new ones.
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

    - name: Install mc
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

    - name: Update the node list of minio-healer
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

- name: Deploy the watchdog
  hosts: minio_server:minio_lb
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_watchdog

- name: Update monitoring and backups
  ansible.builtin.import_playbook: _services.yml

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml

- name: Show the capacity and the next step
  ansible.builtin.import_playbook: _capacity.yml
