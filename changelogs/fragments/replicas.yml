---
minor_changes:
  - failover.yml, rebuild.yml, failback.yml - recover from a lost site, with bucket replication or site replication. See ``docs/replication.md``.
  - monitoring - the alert MinioReplicationLate, two panels and ``status.yml`` show the number and age of versions that are not replicated.
  - monitoring - the alert MinioEventsUndelivered reports bucket notifications that fail or wait.
  - preflight - warns of a bucket that is tiered but not replicated.
bugfixes:
  - server - a replica keeps its retention and legal hold, and replication undoes no tag change (DATA-64, DATA-65). Update both sites, then run ``resync.yml``.
  - server - objects with a FULL_OBJECT checksum, a cleared retention or SSE-C are replicated correctly. SSE-C objects are no longer compressed (DATA-66).
  - server - in a replicated bucket, a second DELETE no longer brings the object back, and a deleted version no longer hides the current one (DATA-67).
  - server - changes that a replica has missed are retried within a minute, also after a restart (DATA-68). A hung target blocks no write.
  - server - a POST upload gets the bucket's default retention, and is replicated (DATA-69).
  - >-
    server, site_replication, move_live.yml - linking sites keeps each bucket's default retention, and disabled access keys stay disabled (DATA-71).
    If you have linked sites, run ``configure.yml``, and check buckets and keys outside the manifest.
  - server - site replication no longer destroys the objects of a bucket that was empty and deleted on another site (DATA-72).
  - server - a batch job that pulls keeps tags, and a change of the sites no longer deadlocks site replication.
  - verify - fails if a replication target, another site or a tier is unusable, or a notification target is not loaded. So do the playbooks that end with it.
  - apply and the IAM modules - fail after changing an account or policy while a replicated site is offline, because that site can undo the change.
  - restore.yml - works if the cluster had a tier.
  - monitoring - MinioTierUnreachable fires when a tier is down.
