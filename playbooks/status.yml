---
# Show healing progress, replication lag and remote tiers. Fails while objects have reduced redundancy.
#   ansible-playbook playbooks/status.yml -i inventories/prod
- name: Show healing and replication
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_operations
      tags: [status]
