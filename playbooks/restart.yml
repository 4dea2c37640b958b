---
# Rolling restart. Each node is drained from the load balancers first, and restarts only when the others keep quorum without it.
#   ansible-playbook playbooks/restart.yml -i inventories/prod
#     --limit minio2                                           only these hosts
#     -e minio_server_reboot=true                              reboot the hosts instead
#     -e minio_server_maintenance_tasks=/path/to/tasks.yml     run these tasks on each drained node, for example OS updates
- name: Validate the variables and the hosts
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
    - name: Run a rolling restart
      ansible.builtin.import_role:
        name: oracle1.minio.minio_server
        tasks_from: restart
      vars:
        __minio_server_request: {restart_all: true, is_maintenance: true}
      tags: [restart]

- name: Put OS updates into effect
  ansible.builtin.import_playbook: _refresh.yml
  tags: [restart]

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
