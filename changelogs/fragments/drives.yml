---
security_fixes:
  - >-
    server - a Prometheus token that was made from the root keys no longer reads and writes all drives. Nor does the session token of a login
    whose subject is root's name. Change the root keys if others had such a token.
  - >-
    server - the policy for the metrics no longer believes claims that the caller has put into its own token.
  - >-
    server - no field of a call between nodes leads out of a drive, and a stated frame size reserves at most 9 MiB.
bugfixes:
  - >-
    server - a commit or an undo that outlasts its request no longer overwrites a later write on that drive.
    Nor does the upload of a node that was paused until its lock expired.
  - >-
    server - the delete of an object in the format of 2020 (``xl.json``) no longer removes the keys below it, and those are listed.
    With versioning, it adds a delete marker instead of removing the object.
  - >-
    server - a read no longer combines the shards of two writes that state the same time. A heal unites writes of the same content.
  - >-
    server - an overwrite, delete or heal keeps the keys that lie inside the version's data directory.
  - >-
    server - the dry run of a heal changes no drive, and reports the drives that lack a bucket. A heal ignores the option ``nolock``.
  - >-
    server - a heal keeps the replication state of a delete marker, and all parts of a version that has inherited the mark for inline data.
  - >-
    server - a read of the version ``null`` gets 503 while a pool cannot answer, not an older copy.
  - >-
    server - version 3 of the metrics reports a health or tolerance of 0, and counts a healing drive once. A quota that is set as ``size`` has a metric.
breaking_changes:
  - >-
    server - ``minio_bucket_api_traffic_sent_bytes`` and ``minio_bucket_api_traffic_received_bytes`` are no longer swapped, and
    ``minio_cluster_usage_buckets_since_last_update_seconds`` is in seconds. Change your own queries that made up for this.
  - >-
    server - for the metrics, ``aws:username`` is the user of an access key, not the key. Change a policy for ``admin:Prometheus`` that names the key.
