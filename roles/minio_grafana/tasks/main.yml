---
- name: Make the checks that this run has not made
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: start
    public: false
    rolespec_validate: false
  vars:
    __minio_role: minio_grafana
  tags: [always]

- name: Check the settings
  ansible.builtin.import_tasks: check.yml

- name: Find Grafana or its packages, or the other clusters in an existing Grafana
  ansible.builtin.include_tasks: "{{ 'find' if minio_grafana_install | bool else 'clusters' }}.yml"

- name: Provision Grafana
  ansible.builtin.include_tasks: provision.yml
  when: __minio_grafana_state.available

# In check mode on a host without Grafana, this task and the following ones are skipped, because they need the package.
- name: Install and configure Grafana
  ansible.builtin.include_tasks: install.yml
  when: minio_grafana_install | bool and __minio_grafana_state.present

- name: Start Grafana
  ansible.builtin.include_tasks: service.yml
  when: __minio_grafana_state.present

# The check logs in to Grafana, so it is skipped if this role did not install Grafana and does not know its admin password.
- name: Check the data source
  ansible.builtin.include_tasks: source.yml
  when: minio_grafana_install | bool and __minio_grafana_state.present and not ansible_check_mode
