---
security_fixes:
  - >-
    server - an Allow with a condition on ``s3:ExistingObjectTag`` no longer grants a batch job or a forced delete, which reach all keys of a prefix.
bugfixes:
  - >-
    server - if both sites have a key from before versioning, replication no longer replaces the newer one at the target, or skips a newer source.
breaking_changes:
  - >-
    server - an account that starts batch jobs or forced deletes needs an Allow without a condition on ``s3:ExistingObjectTag``. Add one for the prefix.
