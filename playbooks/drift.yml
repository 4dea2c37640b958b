---
# Report configuration drift on the hosts and in the cluster, without changing anything. Exit code: 0 no drift, 2 drift, 1 error.
#   ansible-playbook playbooks/drift.yml -i inventories/prod --check --diff
# The report is written to drift/. docs/drift.md explains how to change that directory and how to run this from AWX.
- name: Check the command line
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Require --check and --diff
      ansible.builtin.assert:
        that:
          - ansible_check_mode
          - ansible_diff_mode
        fail_msg: Nothing was changed. Run this playbook with --check --diff.
        quiet: true
      # Check for --check and --diff even with --tags. Otherwise the imported site.yml could make real changes.
      tags: [always]

- name: Compare the hosts and the cluster with the inventory
  ansible.builtin.import_playbook: site.yml
