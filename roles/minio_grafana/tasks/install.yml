---
- name: install | Install what adding a repository needs
  oracle1.minio.host:
    packages: [python3-debian]
  module_defaults:
    ansible.builtin.apt:
      install_recommends: false
  when: __minio_grafana_state.download and ansible_facts.os_family == 'Debian'

- name: install | Install Grafana with the role grafana.grafana.grafana
  ansible.builtin.include_role:
    name: grafana.grafana.grafana
    tasks_from: "{{ 'main' if __minio_grafana_state.download else 'configure' }}"
    apply:
      environment: "{{ __minio_proxy }}"
  vars:
    # The first line of its grafana.ini. With a date in it, every run would restart Grafana.
    ansible_managed: "{{ __minio_managed }}"
    # Whole: what is given here outranks what that role makes of it and of its defaults.
    grafana_ini: "{{ grafana_ini_default | combine(__minio_grafana_ini, minio_grafana_settings, recursive=true) }}"
    # That role looks for dashboards on the controller, in a directory that must exist. Here are none; ours are on the host.
    grafana_dashboards_dir: "{{ role_path }}/tasks"
    # Its own defaults are empty texts, which ansible-core 2.19 and later refuse as conditions.
    grafana_rhsm_subscription: "{{ hostvars[inventory_hostname].grafana_rhsm_subscription | default(false) }}"
    grafana_rhsm_repo: "{{ hostvars[inventory_hostname].grafana_rhsm_repo | default(false) }}"

- name: install | Allow Grafana to read its settings
  ansible.builtin.meta: flush_handlers
