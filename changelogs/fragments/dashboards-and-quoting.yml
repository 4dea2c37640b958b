---
minor_changes:
  - >-
    minio_grafana - after installing Grafana, the role runs the health check of the data source, and fails if Grafana cannot query Prometheus.
  - >-
    minio_prometheus - the alert ``MinioSystemDiskFull`` fires when ``/`` or ``/var`` of a host has less than ``system_free_percent`` free.
  - The documentation of each internal module, lookup and filter says that it is internal.
deprecated_features:
  - >-
    The module ``server_tuning`` and the filters ``drive_identity`` and ``pool_switch``, which 1.1.0 had removed, work again. They are
    deprecated, and will be removed in 2.0.0.
bugfixes:
  - >-
    The module names ``diagnosis``, ``pool_content``, ``probe`` and ``server_state`` of 0.1.0 work again. The filters ``adoption``,
    ``drive_content`` and ``server_environment`` take the arguments of 1.0.0 again.
  - Tiles of the dashboards stayed green for six hours after the cluster went down. They show the present now, and none is green in an outage.
  - Graphs show negative values, all panels fit the grid, and the table of targets is coloured.
  - >-
    minio_grafana - the default data source works with your own certificates, with ``minio_prometheus_listen_address``, and with a path in
    ``minio_prometheus_external_url``.
  - >-
    Paths with spaces, such as ``minio_backup_dir`` and ``minio_lb_access_log``, and URLs with percent signs are quoted in the files of nginx and
    systemd. Preflight rejects values that these files cannot hold.
  - minio_prometheus - intervals and the pace may be numbers in quotes, as ``-e`` and INI inventories give them.
  - minio_lb - keepalived runs without ``NoNewPrivileges`` where SELinux is enabled. With it, RHEL's policy denies the socket for the virtual IP.
