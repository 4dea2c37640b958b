---
# From a host that was reinstalled, or replaced by another of the same name, to a node that holds all its data again.
#   ansible-playbook playbooks/replace_node.yml -i inventories/prod -e minio_topology_host=minio2
- name: Check what to replace
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Refuse a node that the inventory does not have
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: drives/check_names
      vars:
        __minio_topology_needs_drive: false

- name: Check the inventory and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all

- name: Ask the cluster for its state
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Refuse to replace a node whose data cannot be restored
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: replace_node

- name: Deploy the node
  hosts: "{{ minio_topology_host | default('minio_server') }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_host
    - role: oracle1.minio.minio_tls
    - role: oracle1.minio.minio_server
      vars:
        __minio_server_new_drive_buckets: "{{ __minio_topology_cluster.info.buckets }}"

- name: Deploy its load balancer
  hosts: "{{ minio_topology_host | default('minio_server') }}:&minio_lb"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_lb

- name: Deploy its watchdog
  hosts: "{{ minio_topology_host | default('minio_server') }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_watchdog

- name: Restore the node's data
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Wait until all data is restored
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: drives/heal
      vars:
        __minio_topology_healed: "{{ __minio_topology_node_drives }}"

- name: Update monitoring
  ansible.builtin.import_playbook: monitoring.yml

- name: Verify
  ansible.builtin.import_playbook: verify.yml
