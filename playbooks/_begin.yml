---
# Part of playbooks without preflight: find out which hosts answer, and lock the cluster.
- name: Reach the hosts
  hosts: "{{ '!all' if __minio_is_part is defined and 'preflight' not in ansible_skip_tags else 'minio_server:minio_lb:minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Find out which hosts answer, and lock the cluster
      ansible.builtin.import_role:
        name: oracle1.minio.minio_preflight
        tasks_from: members
      tags: [always]
