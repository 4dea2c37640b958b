---
major_changes:
  - >-
    ``minio_backup_site`` sends every versioned bucket, and the nightly backup of the settings, to a backup site. Written replication rules keep working.
    To use the setting with an existing site, add ``s3:CreateBucket`` to the policy ``replicate`` there, set ``MINIO_KEEP_VERSIONS_DAYS`` as in
    ``inventories/backup``, and run ``site.yml`` for that site. Then replace each written rule with ``replication: []``.
  - >-
    ``recover.yml`` brings a lost cluster back on new hosts, and runs a drill.
minor_changes:
  - retrieve.yml - ``minio_retrieve_hide_newer`` hides the keys that did not exist at the time.
  - status.yml - says how many buckets have no complete copy.
breaking_changes:
  - >-
    retrieve.yml, rewind.yml, bucket_rewind - a restore ends with a comparison, and fails for each key that it has skipped, or that a client has changed
    meanwhile. Stop that client, and run it again. A second run to a time now also restores the keys that have changed since the first.
  - >-
    rewind.yml - has the plan of ``retrieve.yml``, so it also reads the replicas, and prints lines in place of the result of ``bucket_rewind``.
    It fails for a path without keys, and each of the two refuses the other's variables.
    While a replica is down, add ``-e minio_retrieve_use_replicas=false``.
  - >-
    With ``deletes: false``, a key whose last version is deleted gets a delete marker on the replica, and ``retrieve.yml`` leaves it out for the path ``/``.
    Name its bucket to bring it back. ``compare.yml`` lists keys that were erased before the update as "only on a replica": pass each on with
    ``minio_resync_undone``.
  - >-
    compare.yml - fails for a quota, a lock or a Deny that would stop a restore, and for an unreadable version that only the replica has.
    The message has the remedy.
bugfixes:
  - rewind.yml - no longer hides the keys that ``retrieve.yml`` has brought back from a replica.
  - retrieve.yml - restores keys whose version was overwritten under its ID, or that have a version dated in the future.
  - retrieve.yml - Ctrl-C stops the job, and a run no longer skips the keys that were deleted during the lease of an earlier one.
  - retrieve.yml - an obstacle in one bucket stops no other bucket, and the plan finds a Deny that forbids its writes.
  - >-
    rebuild.yml - refuses a site that has object lock where the manifest has none, before it changes anything. If the other site cannot replicate back,
    it leaves no account or record behind.
