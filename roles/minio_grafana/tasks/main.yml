---
- name: Check the settings
  ansible.builtin.import_tasks: check.yml

- name: Find Grafana or its packages
  ansible.builtin.include_tasks: find.yml
  when: minio_grafana_install | bool

- name: Provision Grafana
  ansible.builtin.include_tasks: provision.yml
  when: __minio_grafana_state.available

# In check mode, the remaining steps are skipped if the package is not installed yet.
- name: Install and configure Grafana
  ansible.builtin.include_tasks: install.yml
  when: minio_grafana_install | bool and __minio_grafana_state.present

- name: Start Grafana
  ansible.builtin.include_tasks: service.yml
  when: __minio_grafana_state.present

# Skipped for a Grafana that this role did not install, because its credentials are unknown.
- name: Check the data source
  ansible.builtin.include_tasks: source.yml
  when: minio_grafana_install | bool and __minio_grafana_state.present and not ansible_check_mode
