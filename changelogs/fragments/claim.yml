---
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
