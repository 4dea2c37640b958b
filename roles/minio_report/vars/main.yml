---
# The health check URL of this host: MinIO's own on a node, and nginx's on a host that is only a load balancer.
__minio_report_probe_url: >-
  {{ (inventory_hostname if __minio_is_server else '127.0.0.1') | oracle1.minio.url(__minio_scheme,
  minio_server_api_port if __minio_is_server else minio_lb_port) ~ ('/minio/health/cluster' if __minio_is_server else minio_lb_health_path) }}
__minio_report_nodes: "{{ ansible_play_hosts_all | select('in', groups['minio_server']) | list }}"
__minio_report_all_serve: >-
  {{ not __minio_down and __minio_report_nodes | map('extract', hostvars) | map(attribute='__minio_verify_probe.ok', default=false) is all }}
__minio_report_monitors: "{{ ansible_play_hosts_all | select('in', __minio_monitors) | list }}"
# The hosts with a health check URL: all but those that only monitor.
__minio_report_probed: "{{ ansible_play_hosts_all | reject('in', __minio_monitors | difference(__minio_servers + __minio_balancers)) | list }}"
# Whether this host must run each of these systemd units. MinIO itself has the check `health`.
__minio_report_services:
  minio-healer.service: "{{ __minio_is_server and __minio_topology.drives > 1 and minio_server_auto_heal | default(true) | bool }}"
  minio-watchdog.service: "{{ minio_watchdog_enabled | default(true) | bool }}"
  minio-firewall.service: "{{ minio_firewall != 'none' }}"
  minio-renew.timer: "{{ minio_tls_source == 'private_ca' and minio_tls_renew_years | default(5) | int > 0 }}"
  nginx.service: "{{ __minio_is_balancer }}"
  minio-lb-address.service: "{{ __minio_is_balancer and minio_lb_address | length > 0 }}"
  minio-lb-clients.service: "{{ __minio_is_balancer and minio_lb_address | length > 0 }}"
  minio-lb-watch.service: "{{ __minio_is_balancer and minio_lb_address | length > 0 }}"
  minio-lb-disk.timer: "{{ __minio_is_balancer }}"
  minio-lb-acme.timer: "{{ __minio_is_balancer and minio_lb_acme_names | length > 0 }}"
  prometheus-node-exporter.service: "{{ __minio_has_exporters }}"
  oracle1-minio-collect.timer: "{{ __minio_has_exporters }}"
__minio_report_units: "{{ __minio_report_services | dict2items | selectattr('value') | map(attribute='key') }}"
__minio_report_acme: >-
  {{ {'names': minio_lb_acme_names, 'port': minio_lb_port | int, 'directory': __minio_lb_acme_dir} if __minio_is_balancer and minio_lb_acme_names else {} }}
__minio_report_repairs: >-
  {{ dict(__minio_report_nodes | zip(__minio_report_nodes | map('extract', hostvars) | map(attribute='__minio_report_redundancy', default={}))) }}
# A run that changes the cluster, such as restart.yml, only warns of a part that it has not set up. Each part is known by a result that its role registers.
__minio_report_warn_only: >-
  {% set hosts = ansible_play_hosts_all | map('extract', hostvars) -%}
  {{ [] if __minio_run is not defined or not __minio_changing_tags
  else ([] if hosts | selectattr('__minio_prometheus_kept', 'defined') else ['monitoring'])
  + ([] if hosts | selectattr('__minio_lb_kept', 'defined') else ['VIP failover'])
  + ([] if hosts | selectattr('__minio_lb_public', 'defined') else ['public names'])
  + ([] if hosts | selectattr('__minio_backup_seen', 'defined') and 'all' in ansible_run_tags and not ansible_skip_tags else ['services']) }}
# The first monitor, unless only another one has answered.
__minio_report_monitor: >-
  {{ (__minio_monitors | map('extract', hostvars) | selectattr('__minio_report_probe.ok', 'defined') | map(attribute='inventory_hostname')
  + __minio_monitors) | first }}
__minio_report_prometheus_url: >-
  {{ '' if not __minio_monitors else (hostvars[__minio_report_monitor] | oracle1.minio.peer_address if minio_api_proxy_command
  else hostvars[__minio_report_monitor] | oracle1.minio.entry_address) | oracle1.minio.url(__minio_scheme, minio_prometheus_port)
  ~ (hostvars[__minio_report_monitor].minio_prometheus_external_url | default('', true) | urlsplit('path')).rstrip('/') }}
__minio_report_names: "{{ query('ansible.builtin.varnames', '^minio_configure_manifest(?!_file$)') }}"
__minio_report_parts: "{{ dict(__minio_report_names | zip(query('ansible.builtin.vars', *__minio_report_names))) }}"
__minio_report_manifest_file: "{{ minio_configure_manifest_file | default('') }}"

# Whether to copy the HTML report or the support bundle to minio_report_keep_dir on the hosts. Never in check mode, which writes no file to copy.
__minio_report_kept: "{{ minio_report_keep_dir | length > 0 and not ansible_check_mode }}"
