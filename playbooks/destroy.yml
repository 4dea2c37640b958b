---
# Remove the cluster from its hosts. The data stays on the drives unless minio_server_destroy_data is true.
#   ansible-playbook playbooks/destroy.yml -i inventories/prod -e minio_destroy_confirm=<the cluster's name>
- name: Ask for confirmation
  hosts: minio_server:minio_lb
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Compare the confirmation with the cluster's name
      ansible.builtin.assert:
        that: minio_destroy_confirm | default('') == __minio_destroy_cluster
        quiet: true
        success_msg: >-
          {{ minio_destroy_confirm | default('') }} is removed; the data
          {{ 'is DELETED' if minio_server_destroy_data | default(false) | bool else 'stays on the drives' }}.
        fail_msg: >-
          Nothing was touched. This removes the cluster {{ __minio_destroy_cluster }}; confirm it with
          -e minio_destroy_confirm={{ __minio_destroy_cluster }} (it is {{ minio_destroy_confirm | default('') | to_json }}).
      run_once: true
      vars:
        # As the roles have it.
        __minio_destroy_cluster: "{{ minio_cluster_name | default(minio_server_cluster_name) | default('oracle1') }}"

- name: Reach the hosts, and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: all
    __minio_destroys: true

- name: Remove roles that the inventory no longer has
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

    - name: Remove the server and the client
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

    - name: Put back what was there before
      oracle1.minio.host_programs:
        state: returned
