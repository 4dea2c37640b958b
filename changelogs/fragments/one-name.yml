---
removed_features:
  - |
    The names of version 0.1.0 are gone. Use the name after the arrow, or delete the line:

    - ``minio_server_cluster_name`` → ``minio_cluster_name``
    - ``minio_lb_admin_networks`` → ``minio_admin_networks``
    - ``minio_configure_endpoint`` → ``minio_api_endpoint``
    - ``minio_configure_access_key`` → ``minio_api_access_key``
    - ``minio_configure_secret_key`` → ``minio_api_secret_key``
    - ``minio_release_accept_advisories`` → ``minio_preflight_accept_advisories``
    - ``minio_care_heal_buckets`` → ``minio_heal_buckets``
    - ``minio_care_heal_scan`` → ``minio_heal_scan``
    - ``minio_care_heal_report`` → ``minio_heal_report``
    - ``minio_care_resync_buckets`` → ``minio_resync_buckets``
    - ``minio_care_accounts`` → ``minio_accounts``
    - ``minio_care_accounts_retire`` → ``minio_accounts_retire``
    - ``minio_prometheus_capacity_warning_percent``, ``minio_prometheus_capacity_critical_percent``, ``minio_prometheus_days_until_full``,
      ``minio_prometheus_inodes_free_percent``, ``minio_prometheus_error_percent``, ``minio_prometheus_api_error_percent``,
      ``minio_prometheus_slow_seconds``, ``minio_prometheus_waiting_requests``, ``minio_prometheus_rejected_per_second``,
      ``minio_prometheus_heal_hours``, ``minio_prometheus_scanner_hours``, ``minio_prometheus_usage_hours``, ``minio_prometheus_replication_backlog``,
      ``minio_prometheus_ilm_backlog``, ``minio_prometheus_certificate_warning_days``, ``minio_prometheus_certificate_critical_days``,
      ``minio_prometheus_clock_skew_seconds``, ``minio_prometheus_backup_hours``, ``minio_prometheus_drift_hours`` → keys of
      ``minio_prometheus_limits``, without ``minio_prometheus_``
    - ``minio_care_endpoint``, ``minio_backup_admin_endpoint``, ``minio_backup_endpoint``, ``minio_client_url``, ``minio_diagnose_endpoint``,
      ``minio_prometheus_endpoint``, ``minio_report_endpoint``, ``minio_topology_endpoint``, ``minio_upgrade_endpoint``, ``minio_verify_endpoint`` →
      ``minio_api_endpoint``
    - ``minio_care_access_key``, ``minio_care_secret_key``, ``minio_backup_admin_access_key``, ``minio_backup_admin_secret_key``,
      ``minio_client_access_key``, ``minio_client_secret_key``, ``minio_diagnose_access_key``, ``minio_diagnose_secret_key``,
      ``minio_prometheus_access_key``, ``minio_prometheus_secret_key``, ``minio_report_access_key``, ``minio_report_secret_key``,
      ``minio_topology_access_key``, ``minio_topology_secret_key``, ``minio_upgrade_access_key``, ``minio_upgrade_secret_key``,
      ``minio_verify_access_key``, ``minio_verify_secret_key`` → ``minio_api_access_key``, ``minio_api_secret_key``
    - ``minio_care_ca_file``, ``minio_backup_admin_ca_file``, ``minio_backup_ca_file``, ``minio_client_ca_file``, ``minio_configure_ca_file``,
      ``minio_diagnose_ca_file``, ``minio_prometheus_ca_file``, ``minio_report_ca_file``, ``minio_topology_ca_file``, ``minio_upgrade_ca_file``,
      ``minio_verify_ca_file``, ``minio_lb_server_ca``, ``minio_report_prometheus_ca`` → ``minio_tls_extra_authorities``, with the PEM text
    - ``minio_care_secrets_dir``, ``minio_grafana_secrets_dir``, ``minio_prometheus_secrets_dir`` → ``minio_configure_secrets_dir``, one directory for
      all
    - ``minio_lb_server_addresses``, ``minio_prometheus_addresses``, ``minio_watchdog_addresses`` → ``minio_address`` of each host
    - ``minio_lb_servers``, ``minio_prometheus_servers``, ``minio_prometheus_balancers``, ``minio_prometheus_monitors``, ``minio_watchdog_servers`` →
      the groups ``minio_server``, ``minio_lb`` and ``minio_monitoring``
    - ``minio_server_api_address``, ``minio_server_console_address`` → ``minio_server_networks`` limits who may connect
    - ``minio_lb_metrics_networks`` → ``minio_admin_networks``
    - ``minio_lb_tls``, ``minio_lb_server_tls``, ``minio_prometheus_tls``, ``minio_prometheus_web_tls``, ``minio_watchdog_tls`` → ``minio_tls_source``
    - ``minio_lb_server_port``, ``minio_prometheus_server_port``, ``minio_watchdog_port`` → ``minio_server_api_port``
    - ``minio_lb_server_tls_name`` → ``minio_tls_shared_name``
    - ``minio_lb_server_console_port`` → ``minio_server_console_port``
    - ``minio_grafana_prometheus_ca`` → ``minio_grafana_prometheus_authority``, with the PEM text
    - ``minio_grafana_prometheus_user``, ``minio_grafana_prometheus_password`` → ``minio_prometheus_web_user``, ``minio_prometheus_web_password``
    - ``minio_backup_restore_key_file`` → ``minio_backup_restore_key``, with the key's text
    - ``minio_upgrade_release``, ``minio_client_release`` → ``minio_release``, ``minio_release_client``
    - any other variable that preflight of 1.5.0 called "no longer configurable" → none; it had no effect
    - roles ``minio_care``, ``minio_topology``, ``minio_upgrade`` → the playbooks, such as ``heal.yml``, ``decommission.yml`` and ``upgrade.yml``
    - roles ``minio_client``, ``minio_release`` → role ``minio_server``
    - roles ``minio_verify``, ``minio_diagnose`` → role ``minio_report`` with ``tasks_from: verify`` or ``diagnose``
    - modules ``info``, ``export`` → ``cluster_info``, ``manifest_info``
    - module ``server_tuning`` → ``ansible.posix.sysctl``, or the variable ``minio_server_tuning``
    - modules ``diagnosis``, ``pool_content``, ``probe``, ``server_state``, ``host_files``, ``host_packages``, ``host_units``; filters
      ``drive_identity``, ``new_drives``, ``pool_switch`` → none; they were internal
    - option ``region`` of all modules → none; the server reports its region
    - option ``bucket`` of ``replication_resync`` → ``buckets``
    - ``make molecule SCENARIO=tls`` and ``images`` → ``operations`` and ``default``
  - >-
    Internal modules, filters, lookups and entry points of roles can change in any release. ``docs/reference`` lists what is public.
