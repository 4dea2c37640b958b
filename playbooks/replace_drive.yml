---
# Replace a failed, wiped or missing drive and wait until it is healed. First put the new device into the node's minio_server_drives.
#   ansible-playbook playbooks/replace_drive.yml -i inventories/prod -e minio_topology_host=minio2 -e minio_topology_drive=/mnt/minio/drive1
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Validate the replacement target
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Check that the drive is in the inventory
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: drives/check_names
      vars:
        __minio_topology_needs_drive: true

- name: Validate the variables and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all
    __minio_preflight_replaced_drives: ["{{ minio_topology_host }}:{{ minio_topology_drive }}"]

- name: Replace the drive
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Replace the drive
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: replace_drive

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml

- name: Show the capacity and the next step
  ansible.builtin.import_playbook: _capacity.yml
