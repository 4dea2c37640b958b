---
breaking_changes:
  - >-
    server - a batch job that pushes fails for a version whose tags, retention or legal hold its account may not read.
    Grant the account that starts it ``s3:GetObjectTagging``, ``s3:GetObjectRetention`` and ``s3:GetObjectLegalHold``.
  - >-
    server - a batch job that pulls needs ``s3:DeleteObject`` for delete markers. For those, version IDs and future times it needs
    ``s3:ReplicateObject`` also in a bucket without versioning. Grant them to the account that starts the job.
security_fixes:
  - >-
    server - a request for an object's tags no longer tells a caller without the permission whether the key exists.
bugfixes:
  - >-
    server - a batch job that is older than three days and has lost its report is not run again after a restart.
  - >-
    server - a batch job pulls tagged objects also from a source that does not list tags, such as AWS.
  - >-
    server - a decommission or rebalance no longer gives a multipart SSE-C replica the size of its ciphertext.
