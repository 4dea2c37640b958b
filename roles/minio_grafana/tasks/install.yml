---
- name: install | Refresh the signing key of Grafana's APT repository
  ansible.builtin.import_tasks: key.yml
  when: ansible_facts.os_family == 'Debian' and grafana_manage_repo | default(true) | bool

- name: install | Install python3-debian, which is needed to add an APT repository
  oracle1.minio.host:
    packages: [python3-debian]
  module_defaults:
    ansible.builtin.apt:
      install_recommends: false
  when: __minio_grafana_state.download and ansible_facts.os_family == 'Debian'

- name: install | Lift the hold if grafana_version is no longer set
  ansible.builtin.include_tasks: unhold.yml
  when: __minio_grafana_is_held and not __minio_grafana_is_pinned

# Grafana's role calls 16 modules to find that nothing has changed. It is skipped while its inputs and its files are as it left them.
- name: install | Compare the settings and files with the last run
  # No module takes one checksum of a directory tree's metadata.
  ansible.builtin.command:
    argv: [sh, -c, '[ "$({{ __minio_grafana_fingerprint }})" = "$(cat "$0")" ]', "{{ __minio_grafana_stamp }}"]
    stdin: "{{ __minio_grafana_inputs }}"
  register: __minio_grafana_same
  changed_when: false
  failed_when: __minio_grafana_same.rc not in [0, 1]
  when: __minio_grafana_is_standard and not ansible_check_mode

- name: install | Install Grafana with the role grafana.grafana.grafana
  ansible.builtin.include_role:
    name: grafana.grafana.grafana
    tasks_from: "{{ __minio_grafana_part }}"
    apply:
      environment: "{{ __minio_proxy }}"
      # The hold is overridden, not lifted first, so that it survives a failed download, and check mode can plan the change.
      module_defaults:
        ansible.builtin.apt:
          allow_downgrade: "{{ __minio_grafana_is_pinned }}"
          allow_change_held_packages: "{{ __minio_grafana_sets_version }}"
        ansible.builtin.dnf:
          allow_downgrade: "{{ __minio_grafana_is_pinned }}"
          disable_plugin: "{{ ['versionlock'] if __minio_grafana_sets_version else [] }}"
  # Without a loop, Ansible would give all hosts the first host's tasks_from.
  loop: ["{{ 'main' if __minio_grafana_state.download else 'configure' }}"]
  loop_control:
    loop_var: __minio_grafana_part
    label: "{{ __minio_grafana_part }}"
  when: __minio_grafana_state.download or __minio_grafana_same.rc | default(1) != 0
  vars:
    # The header line of grafana.ini. It must be constant: with a date in it, every run would restart Grafana.
    ansible_managed: "{{ __minio_managed }}"
    # Merge our grafana.ini settings into the defaults of the role grafana.grafana.grafana. Setting grafana_ini would otherwise replace those defaults.
    grafana_ini: "{{ grafana_ini_default | combine(__minio_grafana_ini, minio_grafana_settings | oracle1.minio.quoted('grafana'), recursive=true) }}"
    # grafana.grafana.grafana needs an existing dashboard directory on the controller. Give it one without dashboards: provision.yml installs ours.
    grafana_dashboards_dir: "{{ role_path }}/tasks"
    # Default to false instead of "". The role grafana.grafana.grafana uses the grafana_rhsm_*
    # variables as conditions, which must be booleans since ansible-core 2.19.
    grafana_rhsm_subscription: "{{ hostvars[inventory_hostname].grafana_rhsm_subscription | default(false) }}"
    grafana_rhsm_repo: "{{ hostvars[inventory_hostname].grafana_rhsm_repo | default(false) }}"

- name: install | Hold the package at grafana_version
  ansible.builtin.include_tasks: hold.yml
  when: __minio_grafana_is_pinned

- name: install | Restart Grafana now if its configuration changed
  ansible.builtin.meta: flush_handlers

- name: install | Remember the settings and files for the next run
  ansible.builtin.command:
    argv: [sh, -c, 'umask 077; {{ __minio_grafana_fingerprint }} >"$0"', "{{ __minio_grafana_stamp }}"]
    stdin: "{{ __minio_grafana_inputs }}"
  changed_when: false
  when: __minio_grafana_same.rc | default(0) != 0
