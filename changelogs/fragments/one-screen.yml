---
minor_changes:
  - >-
    status.yml - shows health, nodes, drives, space, the forecast, the largest buckets, repairs, the last backup, replication, certificates
    and alerts on one screen.
  - A failed run ends with its cause and the next command, also in AWX. ``verify.yml`` names the cause before its consequences.
  - A run shows the plan of the cluster only if it has new drives, and repeats a new warning at its end. ``preflight.yml`` always shows the plan.
  - restart.yml - ``--limit`` maintains only the named hosts.
  - diagnose.yml - ``minio_diagnose_object`` shows who has written and deleted an object, in one sorted table.
  - minio_server - ``minio_server_directives`` adds your own directives to ``minio.service``.
bugfixes:
  - With a mistyped or missing ``-i``, ``verify.yml``, ``configure.yml``, ``backup.yml`` and other playbooks did nothing, and succeeded. They now fail.
  - credentials.yml - the file ``env`` also sets ``CURL_CA_BUNDLE``, because curl prefers a value that the shell already has.
  - report.yml, minio_grafana - with less than an hour of metrics, "Days until full" says "too early" instead of "never".
