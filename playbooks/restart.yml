---
# Restart the nodes one after the other, without requests from the load balancers, each only when the others can do without it.
#   ansible-playbook playbooks/restart.yml -i inventories/prod
#     -e minio_server_reboot=true                              reboot the hosts instead
#     -e minio_server_maintenance_tasks=/path/to/tasks.yml     do these on each node while nobody uses it, for example updates
- name: Check the inventory and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all

- name: Restart the nodes
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restart one node after the other
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: restart
      tags: [restart]

- name: Verify
  ansible.builtin.import_playbook: verify.yml
