---
# Measure the drives, the network between the nodes, and S3, and name the bottleneck (docs/sizing.md).
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: all

- name: Measure the cluster
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Run the benchmark
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: benchmark
