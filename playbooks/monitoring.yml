---
# Install Prometheus, Alertmanager, exporters and Grafana. Installs nothing if the group minio_monitoring is empty.
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: quorum

- name: Uninstall services from hosts that left a group
  ansible.builtin.import_playbook: _leave.yml

- name: Prepare the hosts, unless deploy.yml has done so
  hosts: "{{ 'minio_monitoring:minio_server:minio_lb' if groups['minio_monitoring'] | default([]) else 'minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Prepare the host
      # Run with the tag of any service, but not if --tags selects only steps that open no ports, such as preflight. prepare.yml has the details.
      when: ansible_run_tags | difference(['preflight', 'release', 'configure', 'verify']) | length > 0
      # The tag `always` keeps this step running with --skip-tags grafana.
      tags: [always]
      block:
        # Install certificates only if this run has not imported deploy.yml, which defines __minio_host_state even when it is skipped. So this task never
        # replaces certificates in the middle of a CA rotation (rotate_ca.yml).
        - name: Open the ports, and install certificates
          ansible.builtin.include_role:
            name: oracle1.minio.minio_tls
          when: __minio_host_state is not defined
          tags: [tls]

        - name: Gather host facts and open the ports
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

- name: Show pending work for unreachable hosts
  ansible.builtin.import_playbook: _end.yml
