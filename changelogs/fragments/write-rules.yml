---
security_fixes:
  - >-
    server - an account with only ``s3:CreateBucket`` could remove the object lock and all other settings of an existing bucket, with
    the header ``x-minio-force-create`` (DATA-100). Run ``drift.yml`` to check your buckets.
  - server - ``NotAction`` withholds the deletion of versions, also with a replication header (DATA-101).
bugfixes:
  - >-
    server - during a decommission or rebalance, a client such as minio-js could continue the move's upload, and replace the bytes of a
    version, also of a locked one (DATA-92). Replication and batch jobs can no longer replace a locked version either (DATA-93).
  - >-
    server - copies, conditional writes and parts no longer go to a full pool, where they failed or got no parity (DATA-94). They go
    to a pool with room, or get 507.
  - server - a metadata change beside an upload no longer gives the new data the old ETag or size (DATA-95).
  - >-
    server - in 1.4.0, an overwrite broke off a download of several parts, and wget and rclone resumed it with the new object, without
    an error (DATA-96). A write waits for the end of a download again, as in 1.3.0.
    ``If-Range`` is honoured, and a read error aborts a compressed response (DATA-97).
  - server - all ranges of compressed, encrypted objects can be read (DATA-98).
  - server - a bucket has its object lock from the moment it is visible, also after a crash (DATA-99).
  - >-
    server - a batch job that pulls objects obeys default retention, default encryption and quotas, and sends events. POST uploads and copies onto
    their own key obey quotas (DATA-102).
  - server - a decommission starts again after an interruption if hosts are in both pools.
  - >-
    policy - the guard of a policy with ``s3:*`` no longer stops the replication that another policy allows on other buckets. The
    next run rewrites such policies once.
minor_changes:
  - bucket - warns about a Deny in a bucket policy, which binds only anonymous requests, and prints the IAM policy that binds users.
  - docs - usage and quotas can lag by 16 cycles of the scanner.
