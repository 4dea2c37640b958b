---
# Judge variables and hosts; change nothing. The variables of all hosts are judged before any host is touched.
#   ansible-playbook playbooks/preflight.yml -i inventories/prod
- name: Check the inventory
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Refuse an inventory without nodes
      ansible.builtin.import_role:
        name: oracle1.minio.minio_preflight
        tasks_from: inventory
      tags: [preflight, always]

- name: Check the inventory and the hosts
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_preflight
      tags: [preflight, always]

# With --skip-tags preflight.
- name: Reach the hosts, and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_is_part: true
