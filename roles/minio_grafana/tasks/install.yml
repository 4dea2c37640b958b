---
- name: install | Install python3-debian, which is needed to add an APT repository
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
    # Becomes the first line of grafana.ini. If it contained a date, every run would restart Grafana.
    ansible_managed: "{{ __minio_managed }}"
    # Pass the fully merged settings, because this variable takes precedence over the upstream role's own merge with its defaults.
    grafana_ini: "{{ grafana_ini_default | combine(__minio_grafana_ini, minio_grafana_settings, recursive=true) }}"
    # The upstream role needs an existing dashboard directory on the controller. This one has no dashboards; provision.yml installs ours.
    grafana_dashboards_dir: "{{ role_path }}/tasks"
    # The upstream defaults are empty strings, which ansible-core 2.19 and later reject as conditions.
    grafana_rhsm_subscription: "{{ hostvars[inventory_hostname].grafana_rhsm_subscription | default(false) }}"
    grafana_rhsm_repo: "{{ hostvars[inventory_hostname].grafana_rhsm_repo | default(false) }}"

- name: install | Restart Grafana now if its configuration changed
  ansible.builtin.meta: flush_handlers
