---
minor_changes:
  - >-
    retrieve.yml - the cluster pulls a prefix or bucket with a batch job, and the controller only plans and compares.
    ``minio_recovery_read`` also replaces the unreadable versions of a prefix.
  - >-
    compare.yml - compares tags and locks, and reads a sample of each replica. ``minio_recovery_read`` reads everything, and with
    ``minio_recovery_keep=primary`` it repairs damaged copies. ``resync.yml`` fails if its sample is unreadable.
  - >-
    ``minio_drill`` gives a test cluster no replication, so that a restore drill cannot write into the backup. The module ``restore`` has the option
    ``replication`` for that.
  - >-
    The sample of the backup site has monitoring, and the bucket ``oracle1-sources``. With that bucket, a second cluster cannot add a rule for the
    same backup.
bugfixes:
  - retrieve.yml - continues past a damaged version, names it at the end, and counts only the versions that it has verified.
  - retrieve.yml - serves no deleted key, also not after an interruption, and asks before it revives a key that the cluster has deleted.
  - >-
    retrieve.yml - brings back objects from an encrypted backup to a cluster without a key, uploads with gaps in their part numbers, objects that a tier
    has lost, and objects with a legal hold to a bucket without object lock.
  - compare.yml - fails for a missing delete marker, and for keys in ``versioning_excluded_prefixes``. The report names these prefixes, too.
  - The manifest rejects two buckets with one replication target, because a restore would mix their objects.
  - The server sends delete markers that are older than the replication rule (DATA-111).
  - >-
    The server's batch job that pulls serves no deleted key, keeps a bucket's null version (DATA-110), compresses, and does not show the source's
    secret key in its description.
  - A backup site receives new tags and locks of objects that are compressed and encrypted.
