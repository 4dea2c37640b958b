---
minor_changes:
  - The sample ``inventories/backup`` installs a backup site of one host, where no credential of the cluster can remove a version.
    ``retrieve.yml`` brings back an object, a bucket or all buckets. The report lists the buckets without a second copy.
  - compare.yml compares all that the manifest replicates. ``failover.yml --check`` is a readiness report, and fails if the standby is not ready.
  - rewind.yml takes ``minio_rewind_key``, and times as ``mc ls`` prints them.
security_fixes:
  - server - a forced delete in a versioned bucket needs ``s3:DeleteObjectVersion``. A ``read-write`` account could remove all versions (DATA-84).
bugfixes:
  - A drill or a rebuild could make an undone delete or upload current again. The steps name such keys, and ask for ``minio_recovery_keep``.
  - With site replication, rebuild.yml fills whichever site is empty. It advised destroying the site that had the data.
  - failback.yml locks the applications out only when the primary has the objects, and lets them in again after any failure.
  - failover.yml does not depend on the primary's tunnel (``minio_standby.proxy_command``).
  - A missing service account whose ``expiration`` has passed is skipped with a warning. It failed configure.yml and failover.yml.
  - rewind.yml refuses a time at which the bucket was empty (``minio_rewind_allow_empty``), and keeps the header ``Expires``.
    It prints the undo time first, and keeps that time after an interruption.
