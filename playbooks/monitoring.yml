---
# Install Prometheus, Alertmanager, exporters and Grafana. Installs nothing if the groups minio_monitoring and minio_exporters are empty.
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: quorum

- name: Uninstall services from hosts that left a group
  ansible.builtin.import_playbook: _leave.yml

- name: Prepare the hosts, unless deploy.yml has done so
  hosts: >-
    {{ 'minio_monitoring:minio_server:minio_lb' if (groups.get('minio_monitoring') or groups.get('minio_exporters')) and __minio_is_part is not defined
    else '!all' }}
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Prepare the host
      # The tag `always` makes sure that ports are opened and certificates installed even with --skip-tags grafana.
      tags: [always]
      block:
        # Skip this task if deploy.yml has already run (it defines __minio_host_state and installs
        # the certificates). During a CA rotation, this task would replace certificates too early.
        - name: Open the ports, and install certificates
          ansible.builtin.include_role:
            name: oracle1.minio.minio_tls
            apply:
              when: __minio_prepares
          when: __minio_host_state is not defined
          tags: [tls]

        - name: Gather host facts and open the ports
          ansible.builtin.include_role:
            name: oracle1.minio.minio_host
            apply:
              when: __minio_prepares
          when: __minio_host_state.facts is not defined

- name: Install monitoring
  hosts: "{{ 'minio_monitoring:minio_server:minio_lb' if groups.get('minio_monitoring') or groups.get('minio_exporters') else 'minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install Prometheus and the exporters
      ansible.builtin.import_role:
        name: oracle1.minio.minio_prometheus
        rolespec_validate: false
      tags: [monitoring]

- name: Install Grafana
  hosts: minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Install Grafana
      ansible.builtin.import_role:
        name: oracle1.minio.minio_grafana
        rolespec_validate: false
      tags: [monitoring, grafana]

- name: Show pending work for unreachable hosts
  ansible.builtin.import_playbook: _end.yml
