---
# Apply the inventory's manifest: buckets, policies, users and service accounts.
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: api

- name: Configure the cluster
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Apply the manifest
      ansible.builtin.import_role:
        name: oracle1.minio.minio_configure
        rolespec_validate: false
      tags: [configure]

- name: Show pending work for unreachable hosts
  ansible.builtin.import_playbook: _end.yml
