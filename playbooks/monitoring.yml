---
# Prometheus, Alertmanager, exporters and Grafana. Without a host in the group minio_monitoring nothing is installed anywhere.
- name: Reach the hosts, and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: quorum

- name: Remove roles that the inventory no longer has
  ansible.builtin.import_playbook: _leave.yml

- name: Prepare the hosts, unless deploy.yml has done so
  hosts: "{{ 'minio_monitoring:minio_server:minio_lb' if groups['minio_monitoring'] | default([]) else 'minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Prepare the host
      # As in prepare.yml.
      when: ansible_run_tags | difference(['preflight', 'release', 'configure', 'verify']) | length > 0
      # Also with --skip-tags grafana.
      tags: [always]
      block:
        # A deploy.yml that was skipped has defined the variable, too. So rotate_ca.yml alone decides about certificates.
        - name: Open the ports, and install certificates
          ansible.builtin.include_role:
            name: oracle1.minio.minio_tls
          when: __minio_host_state is not defined
          tags: [tls]

        - name: Read the host, and open the ports
          ansible.builtin.include_role:
            name: oracle1.minio.minio_host
          when: __minio_host_state.facts is not defined

- name: Install monitoring
  hosts: "{{ 'minio_monitoring:minio_server:minio_lb' if groups['minio_monitoring'] | default([]) else 'minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: oracle1.minio.minio_prometheus
      tags: [monitoring]

- name: Install Grafana
  hosts: minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  roles:
    - role: oracle1.minio.minio_grafana
      tags: [monitoring, grafana]

- name: Show what is pending
  ansible.builtin.import_playbook: _end.yml
