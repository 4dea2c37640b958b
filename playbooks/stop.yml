---
# Stop the cluster or some nodes, for example for power or network maintenance. They stay stopped across reboots until start.yml runs.
#   ansible-playbook playbooks/stop.yml -i inventories/prod
#     --limit minio2                                           stop only this node, if the others keep quorum, and move the VIP away
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: any

- name: Stop the cluster
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Drain client traffic and stop MinIO
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: stop
      tags: [stop]

- name: Show pending work for unreachable hosts
  ansible.builtin.import_playbook: _end.yml
