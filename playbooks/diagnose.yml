---
# Collect a support bundle on the controller: logs, failed and slow requests, drives, versions and configuration of all hosts, without
# secrets. Prints a summary. Read-only, and works while hosts or the cluster are down. In AWX the archive is stored on the hosts.
#   ansible-playbook playbooks/diagnose.yml -i inventories/prod
#     -e minio_diagnose_object=BUCKET/KEY     instead, show who has written and deleted this object
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Diagnose the cluster
  hosts: minio_server:minio_lb
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Collect the diagnostic archive
      ansible.builtin.import_role:
        name: oracle1.minio.minio_report
        tasks_from: diagnose
      when: minio_diagnose_object | length == 0
      tags: [diagnose]

    - name: Search the change log
      ansible.builtin.include_role:
        name: oracle1.minio.minio_report
        tasks_from: changes
        apply:
          tags: [diagnose]
      when: minio_diagnose_object | length > 0
      tags: [diagnose]
