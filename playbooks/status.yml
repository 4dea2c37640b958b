---
# Show what the cluster heals, how far replications are behind, and the remote tiers. Fails while objects lack redundancy.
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
