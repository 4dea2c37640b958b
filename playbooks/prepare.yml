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
  tasks:
    - name: Open the ports
      ansible.builtin.import_role:
        name: oracle1.minio.minio_host
        rolespec_validate: false
      when: __minio_prepares
      tags: [always]

    - name: Install the certificates
      ansible.builtin.import_role:
        name: oracle1.minio.minio_tls
        rolespec_validate: false
      when: __minio_prepares
      tags: [tls, always]
