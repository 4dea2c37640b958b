---
# Validate variables and hosts without changing anything. The variables of all hosts are validated first, on the controller.
#   ansible-playbook playbooks/preflight.yml -i inventories/prod
- name: Check the inventory
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Require at least one node in the inventory
      ansible.builtin.import_role:
        name: oracle1.minio.minio_preflight
        tasks_from: inventory
        rolespec_validate: false
      tags: [preflight, always]

- name: Validate the variables and the hosts
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_preflight
      tags: [preflight, always]

# Lock the cluster against concurrent runs even with --skip-tags preflight. Without that option, the play above has already taken the lock.
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_is_part: true
