---
minor_changes:
  - >-
    ``retrieve.yml`` takes ``minio_retrieve_time``, and then brings back each key as it was, from the cluster's own versions or from a replica.
  - >-
    ``retrieve.yml`` shows keys, bytes and room before it writes, and refuses what does not fit. ``--check`` lists every key.
  - Objects with SSE-C, and additional checksums, come back with ``retrieve.yml``.
bugfixes:
  - >-
    A restore could serve a deleted key, if lifecycle rules removed its delete marker meanwhile, or if a client deleted it during the run
    (DATA-173, DATA-174). After a restore with 1.5.0 or earlier, check that deleted keys are still deleted.
  - >-
    A backup site kept a GOVERNANCE lock that was changed to COMPLIANCE with an earlier date (DATA-172). Update that site, and run ``resync.yml``.
  - A restore sent an event for every version, also of deleted keys. It now announces what a key serves, once.
  - >-
    Between ``rebuild.yml`` and ``failback.yml``, ``site.yml`` and ``configure.yml`` added the lifecycle rules that expire objects before the last
    comparison. They now apply the rest of the manifest, and then fail with the next command. ``restore.yml`` refuses a backup with such rules until then.
  - The job of a restore whose node had died ran again hours later. A job now ends with its run.
