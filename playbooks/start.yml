---
# Start the nodes that stop.yml stopped. Client traffic resumes when every node is healthy and sees all drives.
#   ansible-playbook playbooks/start.yml -i inventories/prod
#     --limit minio2                                           start only this node
- name: Wait for the hosts
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Wait until the hosts have booted
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: power/boot
      tags: [start]

- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: any

- name: Start the cluster
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Start MinIO and resume client traffic
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: start
      tags: [start]

- name: Show pending work for unreachable hosts
  ansible.builtin.import_playbook: _end.yml

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
  # Skip the verification with --limit: other nodes might still be stopped, and it would fail.
  when: ansible_limit is not defined
