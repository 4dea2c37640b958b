---
# Open firewall ports and install certificates on every host. Other playbooks import this before they install services.
- name: Uninstall services from hosts that left a group
  ansible.builtin.import_playbook: _leave.yml

- name: Prepare the hosts
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    # Whether --tags selects a service, such as the load balancer. Firewall and certificates are then updated too, so that a changed port is opened. If the two
    # roles carried the service tags instead, --skip-tags for one service would skip the certificates of all services. Unknown tags count as service tags,
    # because an importing playbook may have added them.
    __minio_prepares: "{{ ansible_run_tags | difference(['preflight', 'release', 'configure', 'verify']) | length > 0 }}"
  roles:
    - role: oracle1.minio.minio_host
      when: __minio_prepares
      tags: [always]
    - role: oracle1.minio.minio_tls
      when: __minio_prepares
      tags: [tls, always]
