---
security_fixes:
  - >-
    server - a retain-until date that is the year 10000 in UTC no longer ends a retention. It is rejected, and one that is stored already holds.
  - >-
    server - uploads to a bucket with a default retention fail while ``MINIO_NTP_SERVER`` does not answer, instead of being stored without a
    lock.
  - >-
    server - a negative ``DurationSeconds`` no longer gives credentials that outlast the limit of an identity plugin.
bugfixes:
  - >-
    server - a new lifecycle rule with ``ObjectSizeGreaterThan`` of 0 spares empty objects.
  - >-
    server - a lifecycle rule or a restore with 106751 days or more no longer takes effect at once.
  - >-
    server - ``ObjectSizeLessThan`` of 0, and a batch job's ``lessThan`` of 0 or size from 8 EiB, are rejected instead of selecting all objects.
  - >-
    server - a read by part number gives that part and its checksum, also if the upload has skipped numbers, and on the replica of an SSE-C
    object. ListParts accepts a marker in a gap.
  - >-
    server - a resync reads an ``older-than`` such as ``1440h`` as that age.
  - >-
    server - negative bandwidths and duration settings are rejected, and so are version times outside the years 1678 to 2262.
  - >-
    backup.yml, retrieve.yml - a stored lifecycle rule with very many days no longer crashes the run.
breaking_changes:
  - server - a lifecycle rule with ``ObjectSizeLessThan`` 0 gets 400. Leave that element out.
  - >-
    bucket, apply - lifecycle rules with more than 106750 days are rejected, because other builds and 2.0.0 can apply them at once. Before the
    update, remove such a rule from the manifest and from the bucket, with ``state=absent``.
