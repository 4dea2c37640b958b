---
# What every host needs before anything of MinIO runs on it: open ports and certificates. Other playbooks begin with it.
- name: Remove roles that the inventory no longer has
  ansible.builtin.import_playbook: _leave.yml

- name: Prepare the hosts
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    # A new port of any service must reach the firewall. The services' own tags here would let --skip-tags of one take certificates from all.
    # An unknown tag counts, because a playbook that imports ours may have given it to all services.
    __minio_prepares: "{{ ansible_run_tags | difference(['preflight', 'release', 'configure', 'verify']) | length > 0 }}"
  roles:
    - role: oracle1.minio.minio_host
      when: __minio_prepares
      tags: [always]
    - role: oracle1.minio.minio_tls
      when: __minio_prepares
      tags: [tls, always]
