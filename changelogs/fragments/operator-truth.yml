---
minor_changes:
  - drift.yml lists users, groups, keys, attached policies and public buckets that the manifest does not grant.
    ``minio_configure_unlisted`` can count them as drift. The module ``apply`` has the option ``unlisted``.
  - minio_prometheus - ``minio_prometheus_heartbeat`` lets an outside service notice when the monitoring stops.
  - minio_prometheus - new alerts ``MinioDriveErrors``, ``MinioNodeRestarting`` and ``MinioBucketNearQuota``.
  - awx.yml creates the templates Add a pool, Remove a pool, Deploy, Restore and Resync. The execution environment pins Ansible and its collections.
  - minio_prometheus - several monitors send each message once, and the sample has two. They use port 9148, TCP and UDP.
    If you use your own firewall, open it between the monitors and close it to others.
bugfixes:
  - minio_lb - views of the console's login page do not count against the limit of ten logins a minute.
  - policy, bucket - conditions work with an IPv4 address in IPv6 notation, and with a year below 1000.
  - modules - a time after the year 9999 in UTC gets an error, not a traceback.
  - server - ``mc tag set`` and the console can tag an object. A request with an unsigned payload got HTTP 500.
  - console - unchanged dialogs keep versioning, anonymous rules, retention and compression as they are.
  - minio_prometheus - ``MinioReplicationBacklog`` could not reach its threshold, and ``MinioVersionSkew`` missed two builds of one release.
  - minio_grafana - a second cluster gets its own data source in a shared Grafana. ``#`` and ``;`` in ``minio_grafana_settings`` stay part of the value.
  - A manifest variable, or a key in it, that is defined twice for one group or host is refused. Prune could delete the users of the first definition.
  - In AWX, a bucket or prefix such as ``0042`` stays text. Rewind could restore other keys.
  - drift.yml keeps the differences of the manifest if one of its objects fails.
  - server - the usable capacity follows the fullest drive of each pool, and wrong keys raise ``MinioRequestsRejected``.
  - server - a bucket in ``minio_prometheus_buckets`` could get the request counters of another one.
  - minio_prometheus - a dead host sends one message. ``MinioDriveOffline`` names node and drive. Slow uploads raise no latency alert.
  - minio_grafana - bucket sizes cover more than 100 buckets, rates follow ``minio_prometheus_interval``, and no object counts twice in "Objects by size".
  - report.yml can say "Healthy" on the default build, and omits accepted advisories.
  - console - a zip is complete or fails, and follows Rewind. An object shows all its versions (DATA-82).
  - console - unchanged dialogs keep a Deny, a token, a tag filter and a quota. A new password leaves a user disabled (DATA-83).
  - console - a bucket's users are right, and event and replication rules can be deleted.
  - minio_prometheus - ``MinioBackupTooOld`` reported an age of decades if no backup had ever succeeded.
  - move.yml rejects a running old server whose deployment ID differs from the inventory, before it copies.
