---
# Open firewall ports and install certificates on every host. Other playbooks import this before they install services.
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Uninstall services from hosts that left a group
  ansible.builtin.import_playbook: _leave.yml

- name: Prepare the hosts
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  # Do not tag the two roles with each service: `--skip-tags lb` would then skip the certificates of all services.
  roles:
    - role: oracle1.minio.minio_host
      when: __minio_prepares
      tags: [always]
    - role: oracle1.minio.minio_tls
      when: __minio_prepares
      tags: [tls, always]
