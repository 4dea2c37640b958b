---
breaking_changes:
  - >-
    ``minio_recovery_keep=primary`` no longer takes over a backup site. Confirm with ``-e minio_takeover_confirm=CLUSTER_NAME``, which also accepts the
    objects that the lost cluster has left in its tiers. A bucket of another name cannot take over a backup.
  - >-
    A new replication rule needs that confirmation once if its target has no record and holds objects from elsewhere, or if the controller cannot
    read the target. Such targets were not checked.
  - >-
    With ``minio_drill``, the playbooks refuse hosts and servers that no drill has installed, and ``minio_lb_address``. For a test cluster of 1.5.0,
    run ``sudo touch /etc/oracle1-minio-drill`` on each test host, remove the cluster with ``destroy.yml``, and install it again.
  - >-
    A drill gets only the notification, audit and log targets that are named ``drill``. It uses the folder ``oracle1-drill`` in each tier,
    and sends no heartbeat.
minor_changes:
  - The connection option ``drill`` makes a module fail unless the server belongs to a test cluster.
  - In a drill, ``compare.yml`` checks that the test cluster has what the backup serves.
  - A backup site gets the bucket ``oracle1-sources``, also if its manifest lacks it.
bugfixes:
  - >-
    A drill with a forgotten address could remove the real cluster's replication, or stop and uninstall it. Its ``failover.yml`` and ``rebuild.yml``
    could write into the real backup.
  - >-
    ``retrieve.yml``, ``compare.yml``, ``resync.yml`` and the playbooks of a failover reject the backup of another bucket or cluster,
    as ``configure.yml`` does.
  - >-
    ``restore.yml`` restores a backup with a notification target in one run, with a rolling restart. Its error for a cluster in use names
    ``minio_backup_restore_overwrite``.
  - The commands for a lost cluster work in their printed order.
  - A server that dies behind a TCP relay is reported as unreachable, not as a failed certificate verification.
