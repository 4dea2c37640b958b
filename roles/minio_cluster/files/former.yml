---
# Variables that were renamed or removed since version 0.1.0 of this collection. Playbooks check the inventory against this file.

# Old name: new name. If an inventory sets only the old variable, its value becomes the default of the new one.
renamed:
  minio_server_cluster_name: minio_cluster_name
  minio_lb_admin_networks: minio_admin_networks
  minio_configure_endpoint: minio_api_endpoint
  minio_configure_access_key: minio_api_access_key
  minio_configure_secret_key: minio_api_secret_key
  minio_release_accept_advisories: minio_preflight_accept_advisories
  minio_care_heal_buckets: minio_heal_buckets
  minio_care_heal_scan: minio_heal_scan
  minio_care_heal_report: minio_heal_report
  minio_care_resync_buckets: minio_resync_buckets
  minio_care_accounts: minio_accounts
  minio_care_accounts_retire: minio_accounts_retire
  minio_prometheus_capacity_warning_percent: minio_prometheus_limits
  minio_prometheus_capacity_critical_percent: minio_prometheus_limits
  minio_prometheus_days_until_full: minio_prometheus_limits
  minio_prometheus_inodes_free_percent: minio_prometheus_limits
  minio_prometheus_error_percent: minio_prometheus_limits
  minio_prometheus_api_error_percent: minio_prometheus_limits
  minio_prometheus_slow_seconds: minio_prometheus_limits
  minio_prometheus_waiting_requests: minio_prometheus_limits
  minio_prometheus_rejected_per_second: minio_prometheus_limits
  minio_prometheus_heal_hours: minio_prometheus_limits
  minio_prometheus_scanner_hours: minio_prometheus_limits
  minio_prometheus_usage_hours: minio_prometheus_limits
  minio_prometheus_replication_backlog: minio_prometheus_limits
  minio_prometheus_ilm_backlog: minio_prometheus_limits
  minio_prometheus_certificate_warning_days: minio_prometheus_limits
  minio_prometheus_certificate_critical_days: minio_prometheus_limits
  minio_prometheus_clock_skew_seconds: minio_prometheus_limits
  minio_prometheus_backup_hours: minio_prometheus_limits
  minio_prometheus_drift_hours: minio_prometheus_limits

# Variables of collection version 0.1.0 that still work. They say where that version stored a cluster's private CA, secrets and backup key.
kept:
  - minio_configure_secrets_dir
  - minio_tls_ca_dir
  - minio_tls_ca_passphrase
  - minio_backup_recipient_file
  - minio_backup_recipient_key_file
  - minio_backup_recipient_passphrase

# Old variables that are no longer supported. Playbooks fail if one is set, and print its `fix`.
refused:
  - names: [minio_care_endpoint, minio_backup_admin_endpoint, minio_backup_endpoint, minio_client_url, minio_diagnose_endpoint, minio_prometheus_endpoint,
            minio_report_endpoint, minio_topology_endpoint, minio_upgrade_endpoint, minio_verify_endpoint]
    fix: all roles connect to the cluster at minio_api_endpoint
  - names: [minio_care_access_key, minio_care_secret_key, minio_backup_admin_access_key, minio_backup_admin_secret_key, minio_client_access_key,
            minio_client_secret_key, minio_diagnose_access_key, minio_diagnose_secret_key, minio_prometheus_access_key, minio_prometheus_secret_key,
            minio_report_access_key, minio_report_secret_key, minio_topology_access_key, minio_topology_secret_key, minio_upgrade_access_key,
            minio_upgrade_secret_key, minio_verify_access_key, minio_verify_secret_key]
    fix: all roles log in with minio_api_access_key and minio_api_secret_key
  - names: [minio_care_ca_file, minio_backup_admin_ca_file, minio_backup_ca_file, minio_client_ca_file, minio_configure_ca_file, minio_diagnose_ca_file,
            minio_prometheus_ca_file, minio_report_ca_file, minio_topology_ca_file, minio_upgrade_ca_file, minio_verify_ca_file, minio_lb_server_ca,
            minio_report_prometheus_ca]
    fix: put additional CA certificates (PEM) into minio_tls_extra_authorities
  - names: [minio_care_secrets_dir, minio_grafana_secrets_dir, minio_prometheus_secrets_dir]
    fix: move the files into one directory, and set minio_configure_secrets_dir to it
  - names: [minio_lb_server_addresses, minio_prometheus_addresses, minio_watchdog_addresses]
    fix: give each of these hosts the variable minio_address
  - names: [minio_lb_servers, minio_prometheus_servers, minio_prometheus_balancers, minio_prometheus_monitors, minio_watchdog_servers]
    fix: use the inventory groups minio_server, minio_lb and minio_monitoring
  - names: [minio_server_api_address, minio_server_console_address]
    fix: the server listens on all addresses, and minio_server_networks limits who may connect
  - names: [minio_lb_metrics_networks]
    fix: use minio_admin_networks, which covers the admin API and metrics
  - names: [minio_lb_tls, minio_lb_server_tls, minio_prometheus_tls, minio_prometheus_web_tls, minio_watchdog_tls]
    fix: use minio_tls_source, which turns TLS on or off for clients, nodes and monitoring together
  - names: [minio_lb_server_port, minio_prometheus_server_port, minio_watchdog_port]
    fix: use minio_server_api_port
  - names: [minio_lb_server_tls_name]
    fix: use minio_tls_shared_name
  - names: [minio_lb_server_console_port]
    fix: use minio_server_console_port
  - names: [minio_grafana_prometheus_ca]
    fix: put the text of the certificate into minio_grafana_prometheus_authority
  - names: [minio_grafana_prometheus_user, minio_grafana_prometheus_password]
    fix: use minio_prometheus_web_user and minio_prometheus_web_password
  - names: [minio_backup_restore_key_file]
    fix: 'put the text of the key into minio_backup_restore_key, for example with lookup("ansible.builtin.file", "recipient.key")'
  - names: [minio_upgrade_release, minio_client_release]
    fix: use minio_release and minio_release_client

# Old variables that are ignored, because their settings are no longer configurable.
fixed:
  - minio_backup_access_key
  - minio_backup_controller_dir
  - minio_backup_controller_paths
  - minio_backup_metrics_dir
  - minio_backup_random_delay
  - minio_care_heal_timeout
  - minio_care_resync_timeout
  - minio_client_alias
  - minio_client_artifacts
  - minio_client_config_dir
  - minio_client_install_dir
  - minio_client_link
  - minio_configure_concurrency
  - minio_diagnose_access_log
  - minio_diagnose_slow_seconds
  - minio_grafana_certificate
  - minio_grafana_certificate_key
  - minio_grafana_folder
  - minio_grafana_home_dashboard
  - minio_lb_accept_backlog
  - minio_lb_body_buffer_kib
  - minio_lb_buffer_kib
  - minio_lb_buffering
  - minio_lb_connect_timeout
  - minio_lb_fail_timeout
  - minio_lb_hold
  - minio_lb_hold_timeout
  - minio_lb_keepalive_connections
  - minio_lb_keepalive_timeout
  - minio_lb_open_files
  - minio_lb_repeat_drained_kib
  - minio_lb_reuseport
  - minio_lb_shutdown_timeout
  - minio_lb_socket_keepalive
  - minio_lb_ssl_buffer_kib
  - minio_lb_status_port
  - minio_lb_tries
  - minio_lb_worker_processes
  - minio_preflight_api_port
  - minio_preflight_cluster_name
  - minio_preflight_console_port
  - minio_preflight_drive_size_tolerance
  - minio_preflight_drives
  - minio_preflight_hosts
  - minio_preflight_lb_console_port
  - minio_preflight_lb_port
  - minio_preflight_manage_hosts_file
  - minio_preflight_parity
  - minio_preflight_pools
  - minio_preflight_pools_change
  - minio_preflight_release
  - minio_preflight_replaced_drives
  - minio_preflight_resolve_timeout
  - minio_preflight_root_password
  - minio_preflight_root_user
  - minio_preflight_settings
  - minio_preflight_tls_source
  - minio_prometheus_account
  - minio_prometheus_account_manage
  - minio_prometheus_account_secret_key
  - minio_prometheus_cluster
  - minio_prometheus_cluster_targets
  - minio_prometheus_nginx_port
  - minio_prometheus_server_tls_name
  - minio_prometheus_status_port
  - minio_prometheus_tls_dir
  - minio_release_architectures
  - minio_release_components
  - minio_report_cluster
  - minio_report_prometheus_password
  - minio_report_prometheus_url
  - minio_report_prometheus_user
  - minio_report_title
  - minio_server_guard_timeout
  - minio_server_install_dir
  - minio_server_json_log
  - minio_server_log_lines
  - minio_server_new_drive_buckets
  - minio_server_settle_seconds
  - minio_server_start_timeout
  - minio_server_stop_timeout
  - minio_tls_ca_name
  - minio_tls_ca_validity_days
  - minio_tls_group
  - minio_topology_pools
  - minio_topology_wait
  - minio_upgrade_export_dir
  - minio_verify_bucket
  - minio_verify_pools
  - minio_verify_release
  - minio_watchdog_clock_seconds
  - minio_watchdog_fence_after
  - minio_watchdog_kill_after
  - minio_watchdog_lift_after
  - minio_watchdog_settle
  - minio_watchdog_timeout
