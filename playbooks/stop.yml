---
# Stop the cluster, or some of its nodes, for work on power or network. They stay stopped until start.yml, also when their hosts boot.
#   ansible-playbook playbooks/stop.yml -i inventories/prod
#     --limit minio2                                           stop only this node, if the others can do without it
- name: Reach the hosts, and lock the cluster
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
    - name: Stop the servers when no client uses them
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: stop
      tags: [stop]

- name: Show what is pending
  ansible.builtin.import_playbook: _end.yml
