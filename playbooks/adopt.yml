---
# Inspect an existing MinIO cluster, however it was installed, and generate an inventory for it. Changes nothing on its hosts.
#   ansible-playbook playbooks/adopt.yml -i old.example.com, -e minio_adopt_endpoint=http://old.example.com:9000
#     -e minio_adopt_hosts=192.0.2.11,192.0.2.12,192.0.2.13 -e minio_adopt_into=inventories/adopted
- name: Check the inventory
  hosts: "{{ '!all' if groups['all'] else 'localhost' }}"
  strategy: linear
  connection: local
  gather_facts: false
  tasks:
    - name: Require a host of the existing cluster
      ansible.builtin.fail:
        msg: The inventory has no hosts. Name a host of the existing cluster, with a comma after it, for example -i old.example.com,
      tags: [always]

- name: Inspect the existing cluster
  hosts: all
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Generate an inventory for the existing cluster
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: adopt
