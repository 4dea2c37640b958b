---
# Bring the cluster to another release, one node after the other, and back when that fails.
#   ansible-playbook playbooks/upgrade.yml -i inventories/prod -e minio_release=RELEASE.2026-02-12T20-18-48Z
#     -e minio_upgrade_allow_downgrade=true                    go to an older one
- name: Check the inventory and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all

- name: Remove roles that the inventory no longer has
  ansible.builtin.import_playbook: _leave.yml

- name: Refuse what the release cannot judge itself
  hosts: minio_lb
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks: &rules
    - name: Write the rules for the release
      ansible.builtin.import_role:
        name: oracle1.minio.minio_lb
        tasks_from: configure
      tags: [upgrade]

- name: Install the release
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Upgrade one node after the other
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: upgrade
      tags: [upgrade]

- name: Pass what the release judges itself
  hosts: minio_lb
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks: *rules

- name: Verify
  ansible.builtin.import_playbook: verify.yml
