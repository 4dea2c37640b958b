---
# Deploy a reinstalled host, or a new host with the same name, and wait until its drives are healed.
#   ansible-playbook playbooks/replace_node.yml -i inventories/prod -e minio_topology_host=minio2
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Validate the replacement target
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Check that the node is in the inventory
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: drives/check_names
      vars:
        __minio_topology_needs_drive: false

- name: Validate the variables and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all

- name: Read the cluster state
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the other nodes can rebuild the node's data
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: replace_node

# Runs on all hosts, because the ports are tested in both directions.
- name: Open and test the ports
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_host

# The new host may have another address than the old one.
- name: Update the other nodes' names
  hosts: "minio_server:!{{ minio_topology_host | default('minio_server') }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Update /etc/hosts if the collection manages it
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: names

- name: Deploy the node
  hosts: "{{ minio_topology_host | default('minio_server') }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_tls
    - role: oracle1.minio.minio_server
      vars:
        __minio_server_new_drive_buckets: "{{ __minio_topology_cluster.info.buckets | default([]) }}"

# First, because a keepalived that the others do not know would claim the VIP, too.
- name: Update the other load balancers
  hosts: "minio_lb:!{{ minio_topology_host | default('minio_server') }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_lb

- name: Deploy the node's load balancer
  hosts: "{{ minio_topology_host | default('minio_server') }}:&minio_lb"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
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

# Before the heal, which can take hours or fail.
- name: Update monitoring and backups
  ansible.builtin.import_playbook: _services.yml

- name: Heal the node's drives
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Wait until the drives are healed
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: drives/heal
      vars:
        __minio_topology_healed: "{{ __minio_topology_node_drives }}"

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml

- name: Show the capacity and the next step
  ansible.builtin.import_playbook: _capacity.yml
