---
- name: find | Check whether Grafana is installed
  ansible.builtin.stat:
    path: "{{ __minio_grafana_binary }}"
    get_checksum: false
  register: __minio_grafana_found

- name: find | Read Grafana's password
  ansible.builtin.slurp:
    src: "{{ __minio_grafana_password_file }}"
  register: __minio_grafana_password
  no_log: true
  failed_when:
    - __minio_grafana_password is failed
    - "'not found' not in __minio_grafana_password.msg"
  when: __minio_grafana_found.stat.exists

- name: find | Refuse to take over a Grafana that others installed
  ansible.builtin.assert:
    that: not __minio_grafana_found.stat.exists or __minio_grafana_password.content is defined
    fail_msg: >-
      {{ inventory_hostname }} has a Grafana that this role did not install; its settings and its administrator's password would be
      replaced. To give it only data source and dashboards, set minio_grafana_install: false. To hand it over all the same, make an
      empty file {{ __minio_grafana_password_file }} there.
    quiet: true

- name: find | Check whether Grafana's packages are available
  ansible.builtin.uri:
    url: "{{ __minio_grafana_repository_key[ansible_facts.os_family] }}"
    method: HEAD
    use_proxy: true
    timeout: 10
  environment: "{{ __minio_proxy }}"
  register: __minio_grafana_repository
  check_mode: false
  # Judged by the next task, which knows whether Grafana is needed.
  failed_when: __minio_grafana_repository.status is not defined
  # One that is there is upgraded only by a variable that names a release, or with the host's other packages.
  when: not __minio_grafana_found.stat.exists or grafana_version is defined

- name: find | Require Grafana or its packages
  ansible.builtin.assert:
    that: __minio_grafana_state.available or not (minio_grafana_required | bool)
    fail_msg: >-
      {{ inventory_hostname }} has no Grafana and does not reach its packages: {{ __minio_grafana_repository.msg | default('') }}
      Give a mirror (grafana_apt_repo_uri and grafana_apt_key, or grafana_yum_repo and grafana_yum_key), or a Grafana that exists
      (minio_grafana_install: false), or go without (minio_grafana_required: false).
    success_msg: >-
      {{ 'Grafana can be installed' if __minio_grafana_state.available else
      'No Grafana on ' ~ inventory_hostname ~ ': its packages cannot be reached. Everything else is installed.' }}
