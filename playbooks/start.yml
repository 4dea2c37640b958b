---
# Start what stop.yml has stopped, and let clients in when every node serves and sees all drives.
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

- name: Reach the hosts, and lock the cluster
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
    - name: Start the servers, and send them requests when they serve
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: start
      tags: [start]

- name: Show what is pending
  ansible.builtin.import_playbook: _end.yml

- name: Verify
  ansible.builtin.import_playbook: verify.yml
  # Others may still be stopped.
  when: ansible_limit is not defined
