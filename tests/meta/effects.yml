---
# The effect of each public variable. Under "PLAYBOOK ROLE", a row is
#
#   [variable, value, place, expected, situations of effects_cluster.yml]
#
# place:    the path of a file that the role writes on minio1, MODULE.OPTION, or `failure` for the message that stops the run.
# expected: a value, or a text that the place contains. " ... " stands for any text, and a leading "not " negates.
#
# A row passes only if the expectation holds with the value, and does not hold without it.
backup minio_backup:
  - [minio_backup_host, minio2, &timer /etc/systemd/system/oracle1-minio-backup.timer, '"state": "absent"']
  - [minio_backup_schedule, hourly, *timer, OnCalendar=hourly]
  - [minio_backup_dir, /srv/backups, &backup /etc/minio/backup/settings.json, '"directory": "/srv/backups"']
  - [minio_backup_dir, /srv/backups, &backup_unit /etc/systemd/system/oracle1-minio-backup.service, ReadWritePaths=/srv/backups]
  - [minio_drill, true, *backup, 'not "offsite"', offsite]
  - [minio_backup_keep, 3, *backup, '"keep": 3,']
  - [minio_backup_keep_days, 7, *backup, '"keep_days": 7,']
  - [minio_backup_paths, [/etc/hosts], *backup, '"paths": [ "/etc/hosts" ]']
  - [minio_backup_offsite, {endpoint: "https://example.com", access_key: a, secret_key: b, bucket: far}, *backup, '"offsite": { ... "bucket": "far"']
  - [minio_backup_site, {endpoint: "https://example.com", secret_key: b}, *backup, '"site": { "access_key": "replicator"']
  - [minio_backup_recipient, &pem "-----BEGIN CERTIFICATE-----\nT3duQ0E=\n-----END CERTIFICATE-----\n", /etc/minio/backup/recipient.crt, T3duQ0E=]
  - [minio_backup_paths, [/root/notes], *backup_unit, ProtectHome=true ... ProtectHome=read-only]

restore minio_backup:
  - [minio_backup_restore_archive, a.tar.cms, fetch.src, /var/backups/minio/a.tar.cms]
  - [minio_backup_restore_archive, tests/unit/former/released/cluster.tar.cms, restore.archive, $PWD/tests/unit/former/released/cluster.tar.cms]
  - [minio_backup_restore_confirm, oracle1, failure, not Nothing was changed, archive]
  - [minio_backup_restore_key, own key, restore.key, own key]
  - [minio_drill, true, restore.drill, true]
  - [minio_backup_restore_overwrite, true, restore.overwrite, true]

configure minio_preflight:
  - [minio_lock, false, run_lock.path, not oracle1.lock]
  - [minio_lock_timeout, 5, run_lock.timeout, 5]

configure minio_configure:
  - [minio_configure_plan, plan.md, copy.dest, $PWD/plan.md]
  - [minio_api_endpoint, ["https://s3.example.com"], apply.endpoint, ["https://s3.example.com"]]
  - [minio_api_access_key, operator, apply.access_key, operator]
  - [minio_api_secret_key, own-secret, apply.secret_key, own-secret]
  - [minio_api_proxy_command, "ssh -W %h:%p jump", apply.proxy_command, "ssh -W %h:%p jump"]
  - [minio_configure_manifest, {buckets: [{name: photos}]}, apply.manifest, '"buckets": [{"name": "photos"']
  - [minio_configure_manifest_file, $PWD/tests/meta/effects_manifest.yml, apply.manifest, '"buckets": [{"name": "from-file"']
  - [minio_configure_unlisted, drift, apply.unlisted, drift, check]
  - [minio_configure_review, start, apply.review, '"answer": "start"']
  - [minio_configure_prune, [users], apply.prune, [users]]
  - [minio_configure_manifest, {buckets: [{name: photos, replication: [{id: far}]}]}, standby.action, claim]
  - [minio_previous_master_secrets, [an-earlier-master-secret], apply.review, 'not "encryption": ""']
  - [minio_secret_update, true, apply.manifest, '[{"name": "ocr", "secret_key"', user]
  - [minio_secret_generations, {"user:ocr": 2}, apply.manifest, '"secret_key": "kYCGcX8ld520Qe9oLrX7XGryior6BNaXWugy9roP"', user]
  - [minio_tls_ca_file, &ca tests/unit/former/released/.pki/ca.crt, apply.ca_content, BEGIN CERTIFICATE, own_tls]

credentials minio_configure:
  - [minio_credentials, prometheus, debug.msg, '"user": "oracle1", "password"', account]
  - [minio_credentials_file, keys.json, copy.dest, $PWD/keys.json, account]
  - [minio_credentials_dir, client, host.files, '"path": "$PWD/client/', account]
  - [minio_credentials_install_dir, /etc/app, host.files, ca_bundle = /etc/app/, client_dir]
  - [minio_credentials_endpoint, "https://s3.example.com", host.files, "endpoint_url = https://s3.example.com", client_dir]

preflight minio_preflight:
  - [minio_preflight_allow_node_loss_unsafe, true, failure, not Nothing was changed, no_parity limit]
  - [minio_preflight_resources, warn, failure, not Nothing was changed, small limit]
  - [minio_preflight_min_cores, 64, failure, 4 ... 64, limit]
  - [minio_preflight_min_memory, 64, failure, memory (needs 64, limit]
  - [minio_preflight_min_capacity, 5000, failure, storage (needs 5000, limit]
  - [minio_preflight_clock_skew, 20, failure, not Nothing was changed, skewed]
  - [minio_preflight_keep_master_secret, true, failure, not Nothing was changed, stray_master blank limit]
  - [minio_preflight_key_moved, true, failure, not Nothing was changed, encrypted other_kms limit]
  - [minio_preflight_accept_advisories, [DATA-25], debug.msg, not DATA-25, unpatched limit]

monitoring minio_preflight:
  - [minio_forget_hosts, [gone], add_host.name, not gone, host_gone]

prepare minio_host:
  - [minio_firewall, record, &firewall /etc/minio-firewall.nft, counter accept]
  - [minio_firewall, none, *firewall, not table inet]
  - [minio_admin_networks, [198.51.100.0/24], *firewall, "9010 ... 198.51.100.0/24"]
  - [minio_server_networks, [198.51.100.0/24], *firewall, "9001 ... 198.51.100.0/24"]
  - [minio_firewall_zones, [internal], firewalld.zone, internal, firewalld]
  - [minio_vpn, true, host.units, wg-quick@minio.service]
  - [minio_vpn_port, 51000, /etc/wireguard/minio.conf, "ListenPort = 51000 ... Endpoint = 192.0.2.12:51000", vpn]
  - [minio_packages, /srv/bundle.tar, copy.src, /srv/bundle.tar]
  - [minio_packages, LICENSE, copy.src, $PWD/LICENSE]

prepare minio_tls:
  - [minio_tls_dir, /srv/certs, /srv/certs/CAs/ca.crt, BEGIN CERTIFICATE]
  # The subject "MinIO CA 2", in base64.
  - [minio_tls_ca_generation, 2, x509_certificate_pipe.ownca_content, IE1pbklPIENBIDIw]
  - [minio_tls_validity_days, 90, x509_certificate_pipe.ownca_not_after, +90d]
  - [minio_tls_renew_before_days, 40000, x509_certificate_pipe.content, not BEGIN CERTIFICATE, issued]
  - [minio_tls_renew_years, 0, host.units, [{name: minio-renew.timer, state: stopped}]]
  - [minio_tls_extra_names, [s3.example.net], &names openssl_csr_pipe.subject_alt_name, "DNS:s3.example.net"]
  - [minio_tls_shared_name, nodes.example.com, *names, "DNS:nodes.example.com"]
  - [minio_domain, s3.example.com, *names, "DNS:*.s3.example.com"]
  - [minio_tls_extra_authorities, *pem, /etc/minio/certs/CAs/extra.crt, T3duQ0E=]
  - [minio_backup_site, {endpoint: "https://example.com", secret_key: b, ca: *pem}, /etc/minio/certs/CAs/extra.crt, T3duQ0E=]
  - [minio_tls_cert_file, own.crt, copy.src, $PWD/own.crt, own_tls]
  - [minio_tls_key_file, own.key, copy.src, $PWD/own.key, own_tls]

rotate_ca minio_tls:
  - [minio_tls_rotation_until, dropped, get_certificate.port, 9001]
  - [minio_prometheus_listen_address, "[2001:db8::11]", get_certificate.host, "2001:db8::11", dropped]

deploy minio_server:
  - [minio_enforce_bucket_deny, true, failure, not No server was replaced, ignored_deny]
  - [minio_lb_trusted_proxies, [198.51.100.0/24], /etc/minio/trusted-proxies, 192.0.2.11/32 192.0.2.12/31 198.51.100.0/24]
  - [minio_cluster_name, paris, &environment /etc/default/minio, MINIO_ROOT_USER=paris-root]
  - [minio_master_secret, Zt8cWb1LtY6nHd3FgJ8aUe5ikV4v0m7sQp2X, *environment, MINIO_ROOT_PASSWORD=KPP9MNOWxWKGw5gB1Txe5JTh5Zp52NVhPG5PBEs5]
  - [minio_server_root_user, operator, *environment, MINIO_ROOT_USER=operator]
  - [minio_server_root_password, own-password, *environment, MINIO_ROOT_PASSWORD=own-password]
  - [minio_server_hosts, [minio1, minio2], *environment, "https://minio{1...2}:9001"]
  - [minio_server_drives, [{path: /mnt/minio/drive1}, {path: /mnt/minio/drive2}], *environment, ":9001/mnt/minio/drive{1...2}"]
  - [minio_server_pools, [{hosts: [minio1, minio2], drives: [/mnt/a1, /mnt/a2]}], *environment, "https://minio{1...2}:9001/mnt/a{1...2}"]
  - [minio_server_parity, 2, *environment, 'MINIO_STORAGE_CLASS_STANDARD=EC:2', two_drives]
  - [minio_server_settings, {MINIO_SITE_NAME: paris}, *environment, MINIO_SITE_NAME=paris]
  - [minio_server_encryption, all, *environment, MINIO_KMS_AUTO_ENCRYPTION=on]
  - [minio_server_encryption_key, &key "own:MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=", /etc/minio/encryption.key, *key, encrypted]
  - [minio_server_previous_encryption_keys, ["minio:MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE="], *environment, .keys, encrypted]
  - [minio_server_api_port, 7001, *environment, "--address :7001"]
  - [minio_server_console_port, 7011, *environment, "--console-address :7011"]
  - [minio_prometheus_web_password, own-password, &graphs /etc/minio/console-prometheus.json, '"password": "own-password"']
  - [minio_prometheus_external_url, "https://example.com/sub/", *graphs, '"url": "https://192.0.2.11:9090/sub"']
  - [minio_prometheus_listen_address, 127.0.0.1, *graphs, '"url": "https://127.0.0.1:9090"']
  - [minio_server_listen_address, 192.0.2.11, *environment, "--address 192.0.2.11:9001"]
  - [minio_server_inline_objects, false, *environment, ORACLE1_INLINE_OBJECTS=off]
  - [minio_server_change_log_mib, 60, *environment, ORACLE1_CHANGE_LOG_MIB=60]
  - [minio_server_optional_apis, [zip, select], *environment, "ORACLE1_OPTIONAL_APIS=select,zip"]
  - [minio_server_set_aside_days, 2, *environment, ORACLE1_SET_ASIDE_DAYS=2]
  - [minio_tls_source, none, *environment, 'MINIO_VOLUMES=http://']
  - [minio_server_user, storage, &unit /etc/systemd/system/minio.service, User=storage]
  - [minio_server_group, storage, *unit, Group=storage]
  - [minio_server_directives, CPUQuota=400%, *unit, "CPUQuota=400% ... [Service] ... ORACLE1_UNIT_REVISION"]
  - [minio_server_manage_hosts_file, true, /etc/hosts, 192.0.2.12 minio2]
  - [minio_server_tuning, false, host.sysctl, not vm.swappiness]
  - [minio_server_auto_heal, false, &healer /etc/minio/healer.json, '"repair": false']
  - [minio_server_scrub_days, 7, *healer, '"scrub_days": 7,']
  - [minio_server_scrub_mib_per_second, 9, *healer, '"scrub_mib_per_second": 9']
  - [minio_release, RELEASE.2026-11-12T00-00-00Z, /usr/local/bin/minio, /opt/minio/RELEASE.2026-11-12T00-00-00Z/minio]
  - [minio_release_corrections, [], /usr/local/bin/minio, /opt/minio/RELEASE.2026-02-12T20-18-48Z/minio]
  - [minio_release_client, RELEASE.2025-08-13T08-35-41Z, /usr/local/bin/mc, RELEASE.2025-08-13T08-35-41Z/mc]
  - [minio_release_extra, [{component: client, release: RELEASE.own, version: "2026-12-01T00:00:00Z"}], release.catalogue, RELEASE.own]
  - [minio_release_source, build, release.source, build]
  - [minio_release_files, {client: {amd64: {path: /srv/mc, sha256: abc}}}, release.files, '"path": "/srv/mc"']
  - [minio_release_cache_dir, /srv/cache, release.cache_dir, /srv/cache]
  - [minio_release_go, /opt/go/bin/go, release.go, /opt/go/bin/go]
  - [minio_release_checksum_database, false, release.checksum_database, false]

restart minio_server:
  - [minio_server_heal_timeout, 90, server_restart.heal_timeout, 90]
  - [minio_server_serve_timeout, 90, server_restart.timeout, 90]
  - [minio_server_allow_down, true, server_restart.allow_down, true]
  - [minio_server_allow_outage, true, failure, not minio_server_allow_outage, no_parity]
  - [minio_server_maintenance_tasks, site.yml, include_tasks.file, $PWD/site.yml]
  - [minio_server_reboot, true, reboot.reboot_command, systemctl reboot]
  - [minio_server_reboot, true, debug.msg, "Pending: ... skipped on minio1, minio2, minio3, ... stop.yml", no_parity]
  - [minio_server_maintenance_tasks, site.yml, debug.msg, "Pending: ... skipped on minio2, ... restart.yml again", node_stopped]

destroy playbook:
  - [minio_destroy_confirm, oracle1, failure, not Nothing was changed]

destroy minio_server:
  - [minio_server_destroy_data, true, command.argv, '"find", "/mnt/minio/drive1" ... "rm"', our_server]

deploy minio_lb:
  - [minio_address, 198.51.100.7, &nginx /etc/nginx/nginx.conf, "server 198.51.100.7:9001"]
  - [minio_lb_port, 443, *nginx, "listen 0.0.0.0:443"]
  - [minio_lb_console_port, 8443, *nginx, "listen 0.0.0.0:8443"]
  - [minio_lb_listen_addresses, [192.0.2.11], *nginx, "listen 192.0.2.11:9000 ... listen 127.0.0.1:9000"]
  - [minio_lb_health_path, /alive, *nginx, location = /alive]
  - [minio_lb_certificate, /srv/own.crt, *nginx, ssl_certificate /srv/own.crt;]
  - [minio_lb_certificate_key, /srv/own.key, *nginx, ssl_certificate_key /srv/own.key;]
  - [minio_lb_tls_profile, modern, *nginx, " ssl_protocols TLSv1.3;"]
  - [minio_lb_exceptions, {replication: [198.51.100.0/24]}, *nginx, geo $minio_lb_allowed ... 198.51.100.0/24 1;, unpatched]
  - [minio_lb_acme_names, [s3.example.com], *nginx, server_name s3.example.com;]
  - [minio_lb_acme_email, ops@example.com, &order /etc/nginx/minio_lb_acme/order.json, ops@example.com, acme]
  - [minio_lb_acme_url, "https://example.com/dir", *order, "https://example.com/dir", acme]
  - [minio_lb_directives, client_max_body_size 1g;, *nginx, client_max_body_size 1g;]
  - [minio_lb_trusted_proxies, [198.51.100.0/24], *nginx, set_real_ip_from 198.51.100.0/24;]
  - [minio_lb_read_timeout, 77, *nginx, proxy_read_timeout 77s; proxy_send_timeout 77s;]
  - [minio_lb_repeat_kib, 512, *nginx, client_body_buffer_size 512k;]
  - [minio_lb_worker_connections, 400, *nginx, worker_connections 400; ... limit_conn minio_clients 100;]
  - [minio_lb_client_connections, 0, *nginx, not limit_conn minio_clients]
  - [minio_lb_client_requests, 50, *nginx, rate=50r/s; ... burst=50 nodelay;]
  - [minio_lb_access_log, /var/log/s3.log, *nginx, access_log /var/log/s3.log minio]
  - [minio_lb_log_mib, 16, /etc/nginx/minio_lb.json, '"log_mib": 16,']
  - [minio_lb_drained, [minio2], lb_drain.nodes, [minio2]]
  - [minio_lb_address, 192.0.2.10, &keepalived /etc/keepalived/minio_lb.conf, "virtual_ipaddress { 192.0.2.10"]
  - [minio_lb_interface, bond0, *keepalived, interface bond0, vip]
  - [minio_lb_router_id, 77, *keepalived, virtual_router_id 77, vip]

deploy minio_watchdog:
  - [minio_watchdog_enabled, false, host.units, '"minio-watchdog.service", "state": "stopped"']
  - [minio_watchdog_fence, true, /etc/minio_watchdog.json, '"fence": true']
  - [minio_watchdog_vote_port, 7146, /etc/minio_watchdog.json, '"vote_port": 7146']

monitoring minio_prometheus:
  - [minio_prometheus_port, 7090, &prometheus_unit /etc/systemd/system/prometheus.service.d/oracle1_minio.conf, "--web.listen-address=:7090"]
  - [minio_prometheus_listen_address, 192.0.2.11, *prometheus_unit, "--web.listen-address=192.0.2.11:9090"]
  - [minio_prometheus_external_url, &url "https://example.com/sub/", *prometheus_unit, "--web.external-url=https://example.com/sub/"]
  - [minio_prometheus_retention_time, 1y, *prometheus_unit, --storage.tsdb.retention.time=1y]
  - [minio_prometheus_retention_size, "", *prometheus_unit, not --storage.tsdb.retention.size]
  - [minio_prometheus_alertmanager_port, 7093, &alert_unit /etc/systemd/system/prometheus-alertmanager.service.d/oracle1_minio.conf, "listen-address=:7093"]
  - [minio_prometheus_alertmanager_external_url, *url, *alert_unit, "--web.external-url=https://example.com/sub/"]
  - [minio_prometheus_node_port, 7100, &exporter /etc/systemd/system/prometheus-node-exporter.service.d/oracle1_minio.conf, "--web.listen-address=:7100"]
  - [minio_server_networks, [203.0.113.0/24, 0.0.0.0/0, "::/0", 198.51.100.0/24], *exporter, "203.0.113.0/24 198.51.100.0/24"]
  - [minio_prometheus_web_user, viewer, /etc/prometheus/web.yml, "basic_auth_users: viewer: $2b$"]
  - [minio_prometheus_web_password, own-password, /etc/prometheus/secrets/web-password, own-password]
  - [minio_prometheus_export_dir, own, host.files, '"path": "$PWD/own/oracle1/scrape.yml']
  - [minio_prometheus_remote_write, [{url: *url}], &prometheus /etc/prometheus/prometheus.yml, "remote_write: - url: https://example.com/sub/"]
  - [minio_prometheus_extra_scrape_configs, [{job_name: own}], *prometheus, "job_name: own"]
  - [minio_prometheus_extra_rule_files, [/srv/rules.yml], *prometheus, "rule_files: ... - /srv/rules.yml"]
  - [minio_prometheus_buckets, [photos], *prometheus, /minio/metrics/v3/bucket/api/photos]
  - [minio_prometheus_interval, 20, *prometheus, "scrape_interval: 20s"]
  - [minio_prometheus_pace, 0.2, *prometheus, "scrape_interval: 3s"]
  - [minio_prometheus_runbook_url, "https://example.com/book", &rules /etc/prometheus/oracle1_minio.rules.yml, "https://example.com/book#minionodedown"]
  - [minio_prometheus_limits, {replication_backlog: 77}, *rules, 'queued_count{job="minio-node"})) > 77']
  - [minio_prometheus_receivers, [{name: ops, webhook: {url: *url}}], &alertmanager /etc/prometheus/alertmanager.yml, "url: https://example.com/sub/"]
  - [minio_prometheus_routes, [{receiver: ops, matchers: [team=storage]}], *alertmanager, "routes: ... - team=storage", receiver]
  - [minio_prometheus_heartbeat, ops, *alertmanager, "receiver: ops ... MinioHeartbeat", receiver]
  - [minio_prometheus_group_wait, 5, *alertmanager, "group_wait: 5s"]
  - [minio_prometheus_group_interval, 90, *alertmanager, "group_interval: 90s"]
  - [minio_prometheus_repeat_interval, 900, *alertmanager, "repeat_interval: 900s"]
  - [minio_prometheus_listen_address, 192.0.2.11, uri.url, "https://192.0.2.11:9093/-/ready"]
  - [minio_prometheus_listen_address, 127.0.0.1, *prometheus, "127.0.0.1:9093 ... 127.0.0.1:9093"]
  - [minio_prometheus_listen_address, 192.0.2.11, &collector /etc/oracle1-minio-collect.json, '"prometheus": "192.0.2.11:9090"']
  - [minio_server_listen_address, 192.0.2.11, *collector, '"minio": "https://192.0.2.11:9001/"']
  - [minio_prometheus_external_url, *url, uri.url, ":9090/sub/-/ready"]
  - [minio_prometheus_external_url, *url, *prometheus, "metrics_path: /sub/metrics"]
  - [minio_prometheus_alertmanager_external_url, *url, *prometheus, "path_prefix: /sub"]
  - [minio_tls_source, files, uri.validate_certs, false]

monitoring minio_grafana:
  - [minio_grafana_install, false, include_role.name, not grafana.grafana.grafana]
  - [minio_grafana_required, false, failure, not cannot reach, no_repository]
  - [minio_grafana_port, 3443, &ini include_role.grafana_ini, '"http_port": ... 3443 ... https://minio1:3443']
  - [minio_grafana_listen_address, 192.0.2.11, *ini, '"http_addr": "192.0.2.11"']
  - [minio_grafana_admin_user, operator, *ini, '"admin_user": "operator"']
  - [minio_grafana_settings, {users: {allow_sign_up: true}}, *ini, '"allow_sign_up": true']
  - [minio_grafana_settings, {smtp: {password: "a#b"}}, *ini, '\"\"\"a#b\"\"\"']
  - [minio_grafana_admin_password, own-password, /etc/grafana/minio_admin_password, own-password]
  - [minio_grafana_prometheus_url, *url, &source /etc/grafana/provisioning/datasources/minio.yml, "url: ... https://example.com/sub/"]
  - [minio_grafana_prometheus_authority, *pem, *source, "tlsCACert: ... T3duQ0E="]
  - [minio_prometheus_interval, 60, *source, "timeInterval: 120s"]
  - [minio_grafana_provisioning_dir, /srv/grafana, /srv/grafana/datasources/minio.yml, "uid: minio-prometheus"]
  - [minio_grafana_dashboards_dir, /srv/boards, /srv/boards/minio-overview.json, '"panels"']
  - [minio_grafana_group, viewers, host.group, viewers]
  - [minio_grafana_service, own-grafana, systemd_service.name, own-grafana]
  - [minio_http_proxy, "http://proxy:3128", uri.environment, '"https_proxy": "http://proxy:3128"']
  - [minio_no_proxy, [mirror], uri.environment, '"no_proxy": "localhost,127.0.0.1,mirror"', proxy]

verify minio_report:
  - [minio_verify_certificate_days, 3, verify.certificate_days, 3]
  - [minio_lb_port, 443, endpoint_info.acme, '"port": 443', acme]
  - [minio_prometheus_external_url, *url, endpoint_info.url, "https://127.0.0.1:9090/sub"]
  - [minio_prometheus_listen_address, 192.0.2.11, endpoint_info.url, "https://192.0.2.11:9090"]
  - [minio_verify_repair_timeout, 7, redundancy_info.wait_timeout, 7]
  - [minio_verify_report, checks.json, verify.report, $PWD/checks.json]

report minio_report:
  - [minio_report_path, own.html, report.path, $PWD/own.html]
  - [minio_report_hours, 6, report.hours, 6]
  - [minio_report_drift, false, apply.manifest, not ocr, user]
  - [minio_report_keep_dir, /srv/reports, copy.dest, /srv/reports/oracle1.html]
  - [minio_prometheus_external_url, *url, report.prometheus_url, "https://192.0.2.11:9090/sub"]
  - [ansible_host, "", report.prometheus_url, "https://minio1:9090"]

diagnose minio_report:
  - [minio_diagnose_path, own.tar.gz, diagnosis_archive.path, $PWD/own.tar.gz]
  - [minio_diagnose_hours, 6, diagnosis_info.hours, 6]
  - [minio_diagnose_object, reports/a, change_log_info.object, reports/a]
  - [minio_diagnose_fail, true, failure, an earlier step failed]

rotate_credentials minio_operations:
  - [minio_accounts, [{access_key: old, successor: new}], apply.manifest, '"access_key": "new", "user": "ocr"']
  - [minio_accounts_retire, true, service_account.state, absent, successor]

heal minio_operations:
  - [minio_heal_buckets, [photos], heal.bucket, photos]
  - [minio_heal_scan, deep, heal.scan_mode, deep]
  - [minio_heal_reset_settings, true, heal_bucket_settings.reset_lost, true]
  - [minio_heal_report, heal.json, copy.dest, $PWD/heal.json]

resync minio_operations:
  - [minio_resync_buckets, "photos,logs", replication_resync.buckets, [photos, logs]]

benchmark minio_operations:
  - [minio_benchmark_confirm, true, benchmark.confirmed, true]

failover minio_operations:
  - [minio_standby, {endpoint: "https://paris.example.com:9000"}, standby.standby, {endpoint: "https://paris.example.com:9000"}]
  - [minio_takeover_confirm, oracle1, standby.takeover, oracle1]
  - [minio_recovery_keep, both, standby.keep, both]
  - [minio_resync_damaged, photos/, standby.damaged, photos/]
  - [minio_resync_undone, photos/b, standby.undone, photos/b]
  - [minio_resync_confirm, 2-keys-0a1b2c3d, standby.confirm, 2-keys-0a1b2c3d]
  - [minio_recovery_read, photos/, standby.read, photos/]
  - [minio_retrieve_path, photos/a, standby.path, photos/a]
  - [minio_retrieve_time, "2026-01-31T13:55Z", standby.time, "2026-01-31T13:55Z"]
  - [minio_retrieve_history, true, standby.history, true]
  - [minio_retrieve_hide_newer, true, standby.hide_newer, true]
  - [minio_retrieve_use_replicas, false, standby.use_replicas, false]
  - [minio_retrieve_newer, skip, standby.newer, skip]

rewind minio_operations:
  - [minio_rewind_key, a, standby.key, a]
  - [minio_rewind_allow_empty, true, standby.allow_empty, true]
  - [minio_rewind_bucket, photos, standby.path, photos]
  - [minio_rewind_prefix, invoices/, standby.prefix, invoices/]
  - [minio_rewind_time, "2026-01-31T13:55Z", standby.time, "2026-01-31T13:55Z"]
  - [minio_rewind_delete_new, false, standby.hide_newer, false]

replace_drive minio_operations:
  - [minio_topology_host, minio2, heal.drives, "minio2:"]
  - [minio_topology_drive, /mnt/minio/drive1, heal.drives, ":/mnt/minio/drive1"]
  - [minio_topology_healthy, true, failure, not Nothing was changed, new_drive]

decommission minio_operations:
  - [minio_topology_pool, 2, pool.pool, 1, two_pools]
  - [minio_topology_fill_limit, 50, failure, "60 % full, more than 50 %", two_pools]
  - [minio_topology_stop, true, pool.action, cancel_decommission, two_pools]
  - [minio_topology_recommission, true, pool.action, recommission, two_pools]
  - [minio_topology_writes_stopped, true, failure, not uploads are still open, two_pools open_upload]

stop minio_operations:
  - [minio_stop_hours, 876600, uri.body, '"endsAt": "21']
  - [minio_prometheus_listen_address, 192.0.2.11, uri.url, "https://192.0.2.11:9093/api/v2/silences"]
  - [minio_prometheus_alertmanager_external_url, *url, uri.url, ":9093/sub/api/v2/silences"]

stop minio_lb:
  - [minio_lb_drain_timeout, 7, lb_drain.timeout, 7]

start minio_operations:
  - [minio_start_timeout, 7, wait_for_connection.timeout, 7]

upgrade minio_operations:
  - [minio_upgrade_allow_downgrade, true, failure, not Nothing was changed, newer]
  - [minio_upgrade_allow_unknown, true, failure, not Nothing was changed, unknown]

adopt minio_operations:
  - [minio_adopt_endpoint, "http://old:9000", cluster_info.endpoint, "http://old:9000"]
  - [minio_adopt_ca_file, *ca, cluster_info.ca_path, $PWD/tests/unit/former/released/.pki/ca.crt]
  - [minio_adopt_into, adopted, template.dest, $PWD/adopted/hosts.yml]
  - [minio_adopt_hosts, [198.51.100.7, 198.51.100.8], template.src, "ansible_host: ... 198.51.100.7", old_server]

move minio_operations:
  - [minio_move_from, {host: minio2, drives: {/mnt/minio/drive1: /old}}, command.argv, '"root@192.0.2.12:/old/", "/mnt/minio/drive1/"', moving]
  - [minio_move_switch, true, command.argv, [systemctl, disable, --now, old.service], moving]
  - [minio_move_tasks, $PWD/site.yml, include_tasks.file, $PWD/site.yml, moving cutover]

move_live minio_operations:
  - [minio_move_old_endpoint, "https://old:9000", site_replication.sites, '"name": "old", "endpoint": "https://old:9000"']
  - [minio_move_plain_text, true, site_replication.sites, '"name": "new", "endpoint": "http://']
  - [minio_move_unlink, true, site_replication.state, absent]
  - [minio_move_skip_checks, [objects], bucket_compare.include, not tags, linked]

awx minio_operations:
  - [minio_awx_organization, Storage, project.organization, Storage]
  - [minio_awx_project_url, *url, project.scm_url, *url]
  - [minio_awx_project_branch, stable, project.scm_branch, stable]
  - [minio_awx_project_credential, Git, project.credential, Git]
  - [minio_awx_inventory, sites/paris, inventory_source.source_path, sites/paris]
  - [minio_awx_image, example.com/minio, execution_environment.image, example.com/minio]
  - [minio_awx_image_credential, Registry, execution_environment.credential, Registry, image]
  - [minio_awx_secrets, {vault_token: abc}, credential.inputs, {vault_token: abc}]
  - [minio_awx_ssh_key_file, tests/unit/former/released/.pki/ca.key, credential.inputs, '"ssh_key_data": "-----BEGIN', awx]
  - [minio_awx_vault_credential, Vault, job_template.credentials, '"Vault"']
  - [minio_awx_update_secrets, true, credential.update_secrets, true]
  - [minio_awx_notification, {type: webhook, configuration: {url: *url}}, notification_template.notification_configuration, {url: *url}, awx]
