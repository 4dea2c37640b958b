---
- name: Check the settings
  ansible.builtin.import_tasks: check.yml

- name: Find Grafana or its packages
  ansible.builtin.include_tasks: find.yml
  when: minio_grafana_install | bool

- name: Provision Grafana
  ansible.builtin.include_tasks: provision.yml
  when: __minio_grafana_state.available

# In check mode there is nothing more to foresee before its package is there.
- name: Install and configure Grafana
  ansible.builtin.include_tasks: install.yml
  when: minio_grafana_install | bool and __minio_grafana_state.present

- name: Run Grafana
  ansible.builtin.include_tasks: service.yml
  when: __minio_grafana_state.present

# The role knows no login of a Grafana that others installed.
- name: Check the data source
  ansible.builtin.include_tasks: source.yml
  when: minio_grafana_install | bool and __minio_grafana_state.present and not ansible_check_mode
