---
# Remove a pool that decommission.yml has emptied. First delete it from minio_server_pools, and move hosts without another pool from the group minio_server
# to the group minio_decommissioned. Their services are stopped and uninstalled. Their drives are not wiped.
#   ansible-playbook playbooks/remove_pool.yml -i inventories/prod
- name: Validate the variables and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all
    __minio_preflight_pools_change: remove

- name: Read the cluster state
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the pool is decommissioned
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: remove_pool
      vars:
        __minio_topology_kind: remove

- name: Check the drives of the pool
  hosts: minio_server:minio_decommissioned
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that no readable object is left on the drives
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: pools/check_emptied

- name: Uninstall services from hosts that left a group
  ansible.builtin.import_playbook: _leave.yml

- name: Remove the pool's nodes from the load balancers
  hosts: minio_lb
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Update the upstream list and keep drained nodes drained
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

    - name: Update the node list of minio-healer
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: healer

    - name: Update mc
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: client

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

    # Also on a host that stays as a load balancer or monitor.
    - name: Remove the backup timer
      ansible.builtin.import_role:
        name: oracle1.minio.minio_backup
        tasks_from: remove

# The pool's hosts were spared while they were in the volume list. Now they leave like any other host, and the firewalls can block them.
- name: Find the hosts that have left with the pool
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: all
    __minio_members_changed: true

- name: Uninstall their services, and update the other hosts
  ansible.builtin.import_playbook: prepare.yml
  vars:
    __minio_members_changed: true

- name: Update the load balancers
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
  vars:
    __minio_topology_freed: "{{ (__minio.topology | oracle1.minio.pool_change(__minio_topology_cluster.info, 'remove')).dropped }}"
