---
# Uninstall the cluster. The data stays on the drives unless minio_server_destroy_data is true.
# The load balancers keep their public certificates for a reinstallation (docs/tls.md).
#   ansible-playbook playbooks/destroy.yml -i inventories/prod -e minio_destroy_confirm=<the cluster's name>
- name: Require confirmation
  hosts: minio_server:minio_lb
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the inventory, and load the shared defaults
      ansible.builtin.import_role:
        name: oracle1.minio.minio_preflight
        tasks_from: inventory

    - name: Compare the confirmation with the cluster's name
      ansible.builtin.assert:
        that: minio_destroy_confirm == minio_cluster_name
        quiet: true
        success_msg: >-
          Uninstalling the cluster {{ minio_cluster_name }}; the data
          {{ 'is DELETED' if minio_server_destroy_data | default(false) | bool else 'stays on the drives' }}.
        fail_msg: >-
          Nothing was changed. This playbook uninstalls the cluster {{ minio_cluster_name }}. Confirm with
          -e minio_destroy_confirm={{ minio_cluster_name }} (current value: {{ minio_destroy_confirm | to_json }}).
      run_once: true

- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: all
    __minio_destroys: true

- name: Uninstall services from hosts that left a group
  ansible.builtin.import_playbook: _leave.yml

- name: Remove monitoring
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove the watchdog
      ansible.builtin.include_role:
        name: oracle1.minio.minio_watchdog
        tasks_from: remove

    - name: Remove Prometheus, Alertmanager and exporters
      ansible.builtin.include_role:
        name: oracle1.minio.minio_prometheus
        tasks_from: remove

- name: Remove Grafana
  hosts: minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Remove Grafana
      ansible.builtin.include_role:
        name: oracle1.minio.minio_grafana
        tasks_from: remove

- name: Remove the load balancers
  hosts: minio_lb
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Remove the load balancer
      ansible.builtin.include_role:
        name: oracle1.minio.minio_lb
        tasks_from: remove

- name: Remove the nodes
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove the scheduled backups
      ansible.builtin.include_role:
        name: oracle1.minio.minio_backup
        tasks_from: remove

    - name: Remove MinIO and mc
      ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: remove

- name: Remove the certificates, and close the ports
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove the certificate
      ansible.builtin.include_role:
        name: oracle1.minio.minio_tls
        tasks_from: remove

    - name: Close the cluster's ports
      ansible.builtin.include_role:
        name: oracle1.minio.minio_host
        tasks_from: remove

    - name: Restore the earlier configuration of nginx, Prometheus and other shared software
      oracle1.minio.host_programs:
        state: returned
