---
# Package names by OS family. Families that are not listed have no Prometheus packages, and get the upstream release archives.
__minio_prometheus_packages:
  Debian:
    monitor: [prometheus, prometheus-alertmanager]
    host: [prometheus-node-exporter]
__minio_prometheus_is_packaged: "{{ ansible_facts.os_family in __minio_prometheus_packages }}"
__minio_prometheus_archives:
  - name: prometheus
    part: monitor
    url: https://github.com/prometheus/prometheus/releases/download/v3.13.5/prometheus-3.13.5.linux-{{ __minio_architecture }}.tar.gz
    folder: prometheus-3.13.5.linux-{{ __minio_architecture }}
    programs: [prometheus, promtool]
    amd64: 0388822ace519c5a3a8ef556a541ce1b536e21d872f82deded465bd27a5a0699
    arm64: e705357ffa5b3189e98bf145d044364d75dd994470c706a07731292932b2ee0f
  - name: alertmanager
    part: monitor
    url: https://github.com/prometheus/alertmanager/releases/download/v0.28.1/alertmanager-0.28.1.linux-{{ __minio_architecture }}.tar.gz
    folder: alertmanager-0.28.1.linux-{{ __minio_architecture }}
    programs: [alertmanager, amtool]
    amd64: 5ac7ab5e4b8ee5ce4d8fb0988f9cb275efcc3f181b4b408179fafee121693311
    arm64: d8832540e5b9f613d2fd759e31d603173b9c61cc7bb5e3bc7ae2f12038b1ce4f
  - name: node_exporter
    part: host
    url: https://github.com/prometheus/node_exporter/releases/download/v1.9.1/node_exporter-1.9.1.linux-{{ __minio_architecture }}.tar.gz
    folder: node_exporter-1.9.1.linux-{{ __minio_architecture }}
    programs: [node_exporter]
    amd64: becb950ee80daa8ae7331d77966d94a611af79ad0d3307380907e0ec08f5b4e8
    arm64: 848f139986f63232ced83babe3cad1679efdbb26c694737edc1f4fbd27b96203
# How to install the monitoring services on this host: the packages or release archives, and the systemd units (plugins/plugin_utils/_monitoring/plan.py).
__minio_prometheus_plan: >-
  {{ ansible_facts | oracle1.minio.prometheus_plan(__minio_is_monitor, __minio_prometheus_packages, __minio_prometheus_archives, __minio_prometheus_paths) }}
__minio_prometheus_paths:
  config: "{{ __minio_prometheus_dir }}"
  rules: "{{ __minio_prometheus_rules_file }}"
  stamps: "{{ __minio_prometheus_stamps }}"
  versions: "{{ __minio_prometheus_versions }}"
__minio_prometheus_needed: "{{ __minio_prometheus_plan.archives }}"
__minio_prometheus_cache: "{{ minio_release_cache_dir | default('~/.cache/oracle1.minio') }}"
# File that lists the versions installed from release archives. A change to it restarts the monitoring services.
__minio_prometheus_versions: /etc/oracle1-minio-monitoring
# The directories and units that distribution packages would create, for hosts that install from upstream release archives.
__minio_prometheus_unpackaged:
  host:
    - {path: "{{ __minio_prometheus_lib }}", state: directory}
    - {path: "{{ __minio_prometheus_bin }}", state: directory}
    - {path: /var/lib/prometheus, state: directory, owner: prometheus}
    - {path: "{{ __minio_prometheus_textfiles }}", state: directory}
    - {path: /etc/systemd/system/prometheus-node-exporter.service, content: "{{ __minio_prometheus_unit }}"}
  monitor:
    - {path: "{{ __minio_prometheus_dir }}", state: directory}
    - {path: /etc/systemd/system/prometheus.service, content: "{{ __minio_prometheus_unit }}"}
    - {path: /etc/systemd/system/prometheus-alertmanager.service, content: "{{ __minio_prometheus_unit }}"}
__minio_prometheus_unit: "{{ lookup('oracle1.minio.template', 'unit.service.j2') }}"

__minio_prometheus_targets: >-
  {{ inventory_hostname | oracle1.minio.prometheus_targets(hostvars, __minio_servers, __minio_balancers, __minio_monitors, __minio_addresses) }}

# The host in the links of notifications. A browser may not resolve a short inventory name, so prefer the IP address in ansible_host,
# unless the user's own certificate may lack it.
__minio_prometheus_link_host: >-
  {{ inventory_hostname if '.' in inventory_hostname or minio_tls_source == 'files'
  else {'inventory_hostname': inventory_hostname, 'ansible_host': ansible_host | default('')} | oracle1.minio.peer_address }}

__minio_prometheus_dir: /etc/prometheus
# Prometheus serves the files in this directory below /user.
__minio_prometheus_assets: "{{ __minio_prometheus_dir }}/oracle1_minio_assets"
# Directory of the Prometheus binaries.
__minio_prometheus_bin: "{{ '/usr/bin' if __minio_prometheus_is_packaged else __minio_prometheus_lib ~ '/bin' }}"
__minio_prometheus_lib: /usr/local/lib/oracle1-minio
__minio_prometheus_secrets_dir: "{{ __minio_prometheus_dir }}/secrets"
__minio_prometheus_token_file: "{{ __minio_prometheus_secrets_dir }}/minio-token"
__minio_prometheus_web_password_file: "{{ __minio_prometheus_secrets_dir }}/web-password"
__minio_prometheus_web_file: "{{ __minio_prometheus_dir }}/web.yml"
__minio_prometheus_rules_file: "{{ __minio_prometheus_dir }}/oracle1_minio.rules.yml"
__minio_prometheus_textfiles: /var/lib/prometheus/node-exporter
__minio_prometheus_collector: "{{ __minio_prometheus_lib }}/collect.py"
__minio_prometheus_collector_config: /etc/oracle1-minio-collect.json
__minio_prometheus_export: "{{ minio_prometheus_export_dir | expanduser | realpath }}/{{ minio_cluster_name }}"
__minio_prometheus_stamps: /run/oracle1-monitoring

# The MinIO user that Prometheus scrapes as. It may only read metrics. Linked sites share their users, so it has the cluster's name.
__minio_prometheus_account: oracle1-prometheus-{{ minio_cluster_name }}
__minio_prometheus_account_secret: "{{ lookup('oracle1.minio.secret', 'user:prometheus') }}"
# The bcrypt hash of the password for the web interfaces of Prometheus and Alertmanager. Its salt ends in the letter O, because bcrypt accepts only a few
# characters in the 22nd (last) position.
__minio_prometheus_web_hash: >-
  {{ minio_prometheus_web_password | oracle1.minio.bcrypt(lookup('oracle1.minio.secret', 'prometheus-salt', length=21) ~ 'O') }}

__minio_prometheus_manifest:
  policies:
    - name: oracle1-prometheus
      policy:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Action: ["admin:Prometheus"], Resource: ["arn:aws:s3:::*"]}]
  users:
    - name: "{{ __minio_prometheus_account }}"
      secret_key: "{{ __minio_prometheus_account_secret }}"
      policies: [oracle1-prometheus]

# Inputs of the filter prometheus, which builds prometheus.yml.
__minio_prometheus_inputs:
  host: "{{ inventory_hostname }}"
  listen_address: "{{ minio_prometheus_listen_address }}"
  external_urls:
    prometheus: "{{ minio_prometheus_external_url }}"
    alertmanager: "{{ minio_prometheus_alertmanager_external_url }}"
  cluster: "{{ minio_cluster_name }}"
  pace: "{{ minio_prometheus_pace }}"
  interval: "{{ minio_prometheus_interval }}"
  servers: "{{ __minio_servers }}"
  monitors: "{{ __minio_monitors }}"
  addresses: "{{ __minio_prometheus_targets.addresses }}"
  cluster_hosts: "{{ __minio_prometheus_targets.cluster_hosts }}"
  monitor_ips: "{{ __minio_prometheus_targets.monitor_ips }}"
  ports:
    minio: "{{ minio_server_api_port }}"
    cluster: "{{ __minio_entry_port }}"
    node: "{{ minio_prometheus_node_port }}"
    prometheus: "{{ minio_prometheus_port }}"
    alertmanager: "{{ minio_prometheus_alertmanager_port }}"
    gossip: "{{ __minio_gossip_port }}"
  tls: "{{ __minio_tls }}"
  ca_file: "{{ __minio_ca_file }}"
  server_name: "{{ minio_tls_shared_name }}"
  token_file: "{{ __minio_prometheus_token_file }}"
  web_tls: "{{ __minio_tls }}"
  web_user: "{{ minio_prometheus_web_user }}"
  web_password_file: "{{ __minio_prometheus_web_password_file }}"
  buckets: "{{ minio_prometheus_buckets }}"
  remote_write: "{{ minio_prometheus_remote_write }}"
  rule_files: "{{ [__minio_prometheus_rules_file] + minio_prometheus_extra_rule_files }}"
  extra_scrape_configs: "{{ minio_prometheus_extra_scrape_configs }}"

__minio_prometheus_alertmanager: "{{ __minio_prometheus_alertmanager_inputs | oracle1.minio.alertmanager }}"
__minio_prometheus_alertmanager_inputs:
  receivers: "{{ minio_prometheus_receivers }}"
  routes: "{{ minio_prometheus_routes }}"
  heartbeat: "{{ minio_prometheus_heartbeat }}"
  pace: "{{ minio_prometheus_pace }}"
  secrets_dir: "{{ __minio_prometheus_secrets_dir }}"
  secrets_inside: "{{ __minio_prometheus_plan.secrets_inside }}"
  group_wait: "{{ minio_prometheus_group_wait }}"
  group_interval: "{{ minio_prometheus_group_interval }}"
  repeat_interval: "{{ minio_prometheus_repeat_interval }}"

# The path and content of alertmanager.yml. For Alertmanager 0.23 (Ubuntu 22.04) the file must contain some secrets, and is then hidden from --diff.
__minio_prometheus_alertmanager_file: >-
  {{ {'path': __minio_prometheus_dir ~ '/alertmanager.yml', 'group': 'prometheus', 'mode': '0640',
  'validate': __minio_prometheus_bin ~ '/amtool check-config %s',
  'secret' if __minio_prometheus_plan.secrets_inside else 'content': lookup('oracle1.minio.template', 'alertmanager.yml.j2')} }}

__minio_prometheus_secret_contents: >-
  {{ {'web-password': minio_prometheus_web_password} | combine(__minio_prometheus_alertmanager.secrets) }}

__minio_prometheus_web_config:
  basic_auth_users: "{{ {minio_prometheus_web_user: __minio_prometheus_web_hash} }}"
  tls_server_config:
    cert_file: "{{ minio_tls_dir }}/public.crt"
    key_file: "{{ minio_tls_dir }}/private.key"

# Inputs of the filter prometheus_collector, which builds the configuration of files/collect.py.
__minio_prometheus_collector_inputs:
  listen:
    minio: "{{ minio_server_listen_address | default('') }}"
    prometheus: "{{ minio_prometheus_listen_address }}"
  is_server: "{{ __minio_is_server }}"
  is_balancer: "{{ __minio_is_balancer }}"
  is_monitor: "{{ __minio_is_monitor }}"
  tls: "{{ __minio_tls }}"
  servers: "{{ __minio_servers }}"
  addresses: "{{ __minio_prometheus_targets.addresses }}"
  ca_file: "{{ __minio_ca_file }}"
  server_name: "{{ minio_tls_shared_name }}"
  acme_file: "{{ __minio_lb_acme_dir ~ '/public.crt' if minio_lb_acme_names else '' }}"
  health_path: "{{ minio_lb_health_path }}"
  vip: "{{ minio_lb_address }}"
  timed: "{{ __minio_timed }}"
  healer_dir: "{{ __minio_healer_state_dir }}"
  ports:
    minio: "{{ minio_server_api_port }}"
    balancer: "{{ minio_lb_port }}"
    prometheus: "{{ minio_prometheus_port }}"
    nginx_status: "{{ __minio_lb_status_port }}"

# Command line and writable directory of each service, for drop-in.conf.j2.
__minio_prometheus_service:
  name: prometheus
  binary: prometheus
  arguments:
    - --config.file={{ __minio_prometheus_dir }}/prometheus.yml
    - --web.config.file={{ __minio_prometheus_web_file }}
    - --web.listen-address={{ minio_prometheus_listen_address }}:{{ minio_prometheus_port }}
    - --web.external-url={{ minio_prometheus_external_url }}
    - --web.user-assets={{ __minio_prometheus_assets }}
    - --storage.tsdb.path=/var/lib/prometheus/metrics2
    - --storage.tsdb.retention.time={{ minio_prometheus_retention_time }}
    - "{{ '--storage.tsdb.retention.size=' ~ minio_prometheus_retention_size if minio_prometheus_retention_size else '' }}"
  writes: /var/lib/prometheus
__minio_prometheus_alertmanager_service:
  name: prometheus-alertmanager
  binary: "{{ 'prometheus-alertmanager' if __minio_prometheus_is_packaged else 'alertmanager' }}"
  arguments:
    - --config.file={{ __minio_prometheus_dir }}/alertmanager.yml
    - --web.config.file={{ __minio_prometheus_web_file }}
    - --web.listen-address={{ minio_prometheus_listen_address }}:{{ minio_prometheus_alertmanager_port }}
    - --web.external-url={{ minio_prometheus_alertmanager_external_url }}
    - --storage.path=/var/lib/prometheus/alertmanager
    - "{{ (ansible_facts | oracle1.minio.prometheus_plan(true, {}, [], __minio_prometheus_paths, __minio_prometheus_inputs)).gossip }}"
  writes: /var/lib/prometheus
__minio_prometheus_exporter_service:
  name: prometheus-node-exporter
  binary: "{{ 'prometheus-node-exporter' if __minio_prometheus_is_packaged else 'node_exporter' }}"
  arguments:
    - --web.listen-address=:{{ minio_prometheus_node_port }}
    - --collector.textfile.directory={{ __minio_prometheus_textfiles }}
    # Turn off the systemd collector, which Debian's package enables. It takes most of the scrape time, and no rule or dashboard uses it.
    - --no-collector.systemd
  # An empty `writes` leaves ProtectSystem=strict out of the systemd unit. That option would make
  # node_exporter report every file system as read-only.
  writes: ""
__minio_prometheus_collector_units: [/etc/systemd/system/oracle1-minio-collect.service, /etc/systemd/system/oracle1-minio-collect.timer]
# The files that this role installs on every host of the cluster.
__minio_prometheus_host_files:
  - path: "{{ __minio_prometheus_lib }}"
    state: directory
  - path: "{{ __minio_prometheus_lib }}/response_times.py"
    content: "{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_node/response_times.py', rstrip=false) }}"
  - path: "{{ __minio_prometheus_lib }}/vrrp.py"
    content: "{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_node/vrrp.py', rstrip=false) }}"
  - path: "{{ __minio_prometheus_collector }}"
    content: "{{ lookup('ansible.builtin.file', 'collect.py', rstrip=false) }}"
    mode: "0755"
  - path: "{{ __minio_prometheus_collector_config }}"
    content: "{{ (__minio_prometheus_collector_inputs | oracle1.minio.prometheus_collector | to_nice_json ~ '\n') | string }}"
  - path: "{{ __minio_prometheus_collector_units[0] }}"
    content: "{{ lookup('oracle1.minio.template', 'collect.service.j2') }}"
  - path: "{{ __minio_prometheus_collector_units[1] }}"
    content: "{{ lookup('oracle1.minio.template', 'collect.timer.j2') }}"
  - {path: /etc/systemd/system/prometheus-node-exporter.service.d, state: directory}
  - path: /etc/systemd/system/prometheus-node-exporter.service.d/oracle1_minio.conf
    content: "{{ lookup('oracle1.minio.template', 'drop-in.conf.j2', template_vars={'service': __minio_prometheus_exporter_service}) }}"
# The files with secrets that this role installs on the monitoring hosts.
__minio_prometheus_secret_files:
  - {path: "{{ __minio_prometheus_secrets_dir }}", state: directory, mode: "0750"}
  - "{{ __minio_prometheus_secret_contents | oracle1.minio.files_in(__minio_prometheus_secrets_dir, 'secret', '0640') }}"
  - path: "{{ __minio_prometheus_web_file }}"
    secret: "{{ lookup('oracle1.minio.template', 'web.yml.j2') }}"
    mode: "0640"
    validate: "{{ __minio_prometheus_bin }}/promtool check web-config %s"
  - "{{ __minio_prometheus_alertmanager_file if __minio_prometheus_plan.secrets_inside else [] }}"
# The files without secrets that this role installs on the monitoring hosts. prometheus.yml comes after the alert rules, because
# its validation (promtool) requires the files that it refers to.
__minio_prometheus_monitor_files:
  - {path: /etc/systemd/system/prometheus.service.d, state: directory}
  - path: /etc/systemd/system/prometheus.service.d/oracle1_minio.conf
    content: "{{ lookup('oracle1.minio.template', 'drop-in.conf.j2', template_vars={'service': __minio_prometheus_service}) }}"
  - {path: /etc/systemd/system/prometheus-alertmanager.service.d, state: directory}
  - path: /etc/systemd/system/prometheus-alertmanager.service.d/oracle1_minio.conf
    content: "{{ lookup('oracle1.minio.template', 'drop-in.conf.j2', template_vars={'service': __minio_prometheus_alertmanager_service}) }}"
  - {path: "{{ __minio_prometheus_assets }}", state: directory}
  - path: "{{ __minio_prometheus_assets }}/runbook.html"
    content: "{{ lookup('ansible.builtin.file', 'runbook.html', rstrip=false) }}"
  - path: "{{ __minio_prometheus_rules_file }}"
    content: "{{ lookup('oracle1.minio.template', 'rules.yml.j2') }}"
    validate: "{{ __minio_prometheus_bin }}/promtool check rules %s"
  - path: "{{ __minio_prometheus_dir }}/prometheus.yml"
    content: "{{ lookup('oracle1.minio.template', 'prometheus.yml.j2') }}"
    group: prometheus
    mode: "0640"
    validate: "{{ __minio_prometheus_bin }}/promtool check config %s"
  - "{{ [] if __minio_prometheus_plan.secrets_inside else __minio_prometheus_alertmanager_file }}"
__minio_prometheus_web_shown: >-
  {{ __minio_prometheus_web_config if __minio_tls
  else {'basic_auth_users': __minio_prometheus_web_config.basic_auth_users} }}

# Units, packages and files that tasks/remove.yml removes.
__minio_prometheus_removal: >-
  {{ __minio_prometheus_host.facts.programs | oracle1.minio.prometheus_removal(ansible_facts.os_family, __minio_prometheus_packages,
  [__minio_prometheus_dir, __minio_prometheus_lib, __minio_prometheus_collector_config, __minio_prometheus_stamps, __minio_prometheus_versions]
  + __minio_prometheus_collector_units) }}

# Alert thresholds: the defaults below, overridden by minio_prometheus_limits. Each name states its unit.
__minio_prometheus_limits: "{{ __minio_prometheus_usual_limits | combine(minio_prometheus_limits) }}"
__minio_prometheus_usual_limits:
  capacity_warning_percent: 80
  capacity_critical_percent: 90
  days_until_full: 14
  inodes_free_percent: 10
  system_free_percent: 10
  error_percent: 1
  api_error_percent: 5
  slow_seconds: 1
  requests_percent: 90
  waiting_requests: 10
  rejected_per_second: 1
  heal_hours: 24
  scanner_hours: 6
  usage_hours: 48
  replication_backlog: 1000
  replication_minutes: 15
  ilm_backlog: 10000
  certificate_warning_days: 30
  certificate_critical_days: 7
  clock_skew_seconds: 2
  backup_hours: 26
  drift_hours: 48
