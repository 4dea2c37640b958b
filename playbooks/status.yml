---
# Show health, space, repairs, backup, replication, certificates and alerts on one screen. Fails while objects have reduced redundancy.
#   ansible-playbook playbooks/status.yml -i inventories/prod
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Show the status
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_operations
      tags: [status]
