---
# Package names by OS family. Families that are not listed have no Prometheus packages, and get the upstream release archives.
__minio_prometheus_packages:
  Debian:
    monitor: [prometheus, prometheus-alertmanager]
    host: [prometheus-node-exporter]
__minio_prometheus_archives:
  - name: prometheus
    part: monitor
    url: https://github.com/prometheus/prometheus/releases/download/v3.13.5/prometheus-3.13.5.linux-{{ __minio.architecture }}.tar.gz
    folder: prometheus-3.13.5.linux-{{ __minio.architecture }}
    programs: [prometheus, promtool]
    amd64: 0388822ace519c5a3a8ef556a541ce1b536e21d872f82deded465bd27a5a0699
    arm64: e705357ffa5b3189e98bf145d044364d75dd994470c706a07731292932b2ee0f
  - name: alertmanager
    part: monitor
    url: https://github.com/prometheus/alertmanager/releases/download/v0.28.1/alertmanager-0.28.1.linux-{{ __minio.architecture }}.tar.gz
    folder: alertmanager-0.28.1.linux-{{ __minio.architecture }}
    programs: [alertmanager, amtool]
    amd64: 5ac7ab5e4b8ee5ce4d8fb0988f9cb275efcc3f181b4b408179fafee121693311
    arm64: d8832540e5b9f613d2fd759e31d603173b9c61cc7bb5e3bc7ae2f12038b1ce4f
  - name: node_exporter
    part: host
    url: https://github.com/prometheus/node_exporter/releases/download/v1.9.1/node_exporter-1.9.1.linux-{{ __minio.architecture }}.tar.gz
    folder: node_exporter-1.9.1.linux-{{ __minio.architecture }}
    programs: [node_exporter]
    amd64: becb950ee80daa8ae7331d77966d94a611af79ad0d3307380907e0ec08f5b4e8
    arm64: 848f139986f63232ced83babe3cad1679efdbb26c694737edc1f4fbd27b96203
__minio_prometheus_cache: "{{ minio_release_cache_dir | default('~/.cache/oracle1.minio') }}"
# File that lists the versions installed from release archives. A change to it restarts the monitoring services.
__minio_prometheus_versions: /etc/oracle1-minio-monitoring

__minio_prometheus_token_file: "/etc/prometheus/secrets/minio-token"
__minio_prometheus_web_password_file: "/etc/prometheus/secrets/web-password"
__minio_prometheus_textfiles: /var/lib/prometheus/node-exporter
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

__minio_prometheus_collector_units: [/etc/systemd/system/oracle1-minio-collect.service, /etc/systemd/system/oracle1-minio-collect.timer]

# Alertmanager's configuration, which tasks/monitor.yml or tasks/service.yml writes.
__minio_prometheus_alertmanager_file:
  {path: /etc/prometheus/alertmanager.yml, group: prometheus, mode: "0640", validate: "{{ __minio.monitoring.bin }}/amtool check-config %s"}

# Units, packages and files that tasks/remove.yml removes.
__minio_prometheus_removal: >-
  {{ __minio_prometheus_host.facts.programs | oracle1.minio.prometheus_removal(ansible_facts.os_family, __minio_prometheus_packages,
  ['/etc/prometheus', '/usr/local/lib/oracle1-minio', '/etc/oracle1-minio-collect.json', __minio_prometheus_stamps, __minio_prometheus_versions]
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
