---
# From a dead, wiped or missing drive to one that holds all its data again. Name the new drive in minio_server_drives of its node first.
#   ansible-playbook playbooks/replace_drive.yml -i inventories/prod -e minio_topology_host=minio2 -e minio_topology_drive=/mnt/minio/drive1
- name: Check what to replace
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Refuse a drive that the inventory does not have
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: drives/check_names
      vars:
        __minio_topology_needs_drive: true

- name: Check the inventory and the hosts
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

- name: Verify
  ansible.builtin.import_playbook: verify.yml
