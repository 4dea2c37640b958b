---
bugfixes:
  - "``configure.yml``, ``heal.yml``, ``restore.yml`` and ``resync.yml`` work with ``minio_lock: false``. They failed with an undefined variable."
  - minio_prometheus - alerts, silences and the readiness check work with ``minio_prometheus_listen_address``, and with a path in
    ``minio_prometheus_external_url`` or ``minio_prometheus_alertmanager_external_url``. The report follows that path, too.
  - minio_prometheus - your own certificates no longer need the address 127.0.0.1 for the readiness check and for the silences of ``stop.yml``.
  - minio_prometheus - the metrics of repairs, requests and certificates are collected with ``minio_server_listen_address``, too.
  - minio_report - a monitoring host without ``ansible_host`` is queried by its name, not as localhost.
  - minio_backup - ``minio_backup_paths`` in ``/home`` and ``/root`` are no longer silently left out, and ``minio_backup_dir`` can be there.
  - A path relative to the working directory is found in ``minio_backup_restore_archive``, ``minio_server_maintenance_tasks``,
    ``minio_packages``, ``minio_adopt_ca_file`` and ``minio_awx_ssh_key_file``.
  - "``stop.yml`` and ``start.yml`` keep a node drained if ``minio_lb_drained`` is set only for the load balancers."
  - "``rotate_credentials.yml`` no longer ignores ``minio_care_accounts``, the former name of ``minio_accounts``."
  - "``stop.yml`` no longer fails with ``-e minio_stop_hours=48``."
