---
- name: monitor | Create the MinIO user that Prometheus scrapes as
  ansible.builtin.import_tasks: account.yml

- name: monitor | Install the packages, and write the secrets and the web password
  oracle1.minio.host:
    packages: "{{ __minio.monitoring.plan.packages }}"
    users: "{{ [{'name': 'prometheus', 'groups': [__minio_tls_group]}] if __minio.tls else [] }}"
    owner: root
    group: prometheus
    files:
      - {path: /etc/prometheus/secrets, state: directory, mode: "0750"}
      - each: monitoring.secret_files
      - {path: /etc/prometheus/web.yml, secret_template: web.yml.j2, mode: "0640", validate: "{{ __minio.monitoring.bin }}/promtool check web-config %s"}
      - only_with: monitoring.has_secrets_inside
        files: ["{{ dict(__minio_prometheus_alertmanager_file, secret_template='alertmanager.yml.j2') }}"]
  module_defaults:
    ansible.builtin.apt:
      install_recommends: false
      policy_rc_d: 101
  register: __minio_prometheus_prepared

- name: monitor | Create the bearer token for scraping MinIO
  oracle1.minio.prometheus_token:
    account_access_key: "{{ __minio_prometheus_account }}"
    account_secret_key: "{{ __minio_prometheus_account_secret }}"
    path: "{{ __minio_prometheus_token_file }}"
    # Like the certificates, the token lasts five years after any run.
    renew_before_days: 1830
    owner: root
    group: prometheus
    mode: "0640"
  # Skip this task in check mode on a new host, where the group and the directory of the token file do not exist yet.
  when: not (ansible_check_mode and __minio_prometheus_prepared is changed)

- name: monitor | Write the files for another Prometheus
  ansible.builtin.include_tasks: export.yml
  when: minio_prometheus_export_dir | length > 0
