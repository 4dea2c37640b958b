---
# Imported by playbooks that do not run preflight: find the reachable hosts and lock the cluster.
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Check connectivity and lock the cluster
  hosts: "{{ '!all' if __minio_is_part is defined and 'preflight' not in ansible_skip_tags else 'minio_server:minio_lb:minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Find the reachable hosts and lock the cluster
      ansible.builtin.import_role:
        name: oracle1.minio.minio_preflight
        tasks_from: members
      tags: [always]
