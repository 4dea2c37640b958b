---
# Rolling upgrade to another MinIO release, with automatic rollback on failure.
#   ansible-playbook playbooks/upgrade.yml -i inventories/prod -e minio_release=RELEASE.2026-02-12T20-18-48Z
#     -e minio_upgrade_allow_downgrade=true                    allow an older release
- name: Validate the variables and the hosts
  ansible.builtin.import_playbook: preflight.yml
  vars:
    __minio_needs: all

- name: Uninstall services from hosts that left a group
  ansible.builtin.import_playbook: _leave.yml

- name: Block requests that exploit unpatched CVEs
  hosts: minio_lb
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks: &rules
    - name: Update the nginx rules for the release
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
    - name: Run a rolling upgrade
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: upgrade
      tags: [upgrade]

- name: Remove nginx rules that the new release no longer needs
  hosts: minio_lb
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks: *rules

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
