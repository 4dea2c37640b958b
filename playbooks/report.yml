---
# Write an HTML report: health, capacity, load, alerts, certificates, security advisories and drift. Changes nothing in the cluster.
# In AWX the report is stored on the hosts.
#   ansible-playbook playbooks/report.yml -i inventories/prod
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Write the cluster report
  hosts: minio_server:minio_lb
  strategy: linear
  gather_facts: false
  become: true
  roles:
    - role: oracle1.minio.minio_report
      tags: [report]
