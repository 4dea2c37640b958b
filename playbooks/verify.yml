---
# Verify the cluster: nodes, drives, quorum, versions, certificates, monitoring, and an S3 round trip through the load balancer.
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Probe every node, load balancer and monitor
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Run health checks and an S3 round trip
      ansible.builtin.import_role:
        name: oracle1.minio.minio_report
        tasks_from: verify
        # Skip Ansible's argument validation task to save time: verify.yml of the role takes no arguments.
        rolespec_validate: false
      tags: [verify]
