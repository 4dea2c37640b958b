---
breaking_changes:
  - >-
    ``compare.yml`` only reads, and refuses ``minio_recovery_keep``. Instead of ``minio_recovery_read=PATH`` with ``minio_recovery_keep=primary``,
    run ``resync.yml -e minio_resync_damaged=PATH``. Instead of ``minio_recovery_keep=primary`` after an undo, run
    ``resync.yml -e minio_resync_undone=PATH``. For more than one key, that lists the keys first, and asks for ``minio_resync_confirm``.
    Up to 1.5.0, the repair of an undo also buried a lost version of a key that it had not named.
  - >-
    ``compare.yml`` counts no failed download as a read. It fails for a backup site with the wrong encryption key, for SSE-C objects on a
    backup site with an older build, and for a GOVERNANCE lock where the cluster has COMPLIANCE. Update the backup site, and run ``resync.yml``.
minor_changes:
  - compare.yml - lists every key that differs, in a file if they are more than 50.
  - compare.yml - needs less CPU on the servers, because a listing with metadata verifies its signature only once.
bugfixes:
  - >-
    The sample backup site keeps the three newest old versions of each key, as the sample cluster does. Add ``noncurrent_expire_newer_versions: 3``
    to your copy of its rule, and run ``resync.yml``. ``compare.yml`` names versions that the cluster keeps and that have expired on a replica.
  - replication_resync - fails if the target cannot decrypt its sample, and warns of SSE-C and archived versions that it could not read.
