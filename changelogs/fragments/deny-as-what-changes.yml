---
breaking_changes:
  - >-
    server - parts and the completion of a multipart upload are checked with the encryption, storage class, tags and lock of that upload. So a new
    Deny also stops uploads under way, and an account that a condition binds cannot add parts to another account's upload that does not meet it.
  - >-
    server - a Deny of ``s3:PutObjectTagging`` in the IAM policy of a replication account stops replicated changes of tags, and a Deny of SSE-C
    stops SSE-C replicas. To keep delete markers from a replica, deny ``s3:ReplicateDelete``, because a Deny
    of ``s3:DeleteObjectVersion`` lets them pass.
bugfixes:
  - >-
    server - under a Deny such as "encrypted uploads only", changes of tags, legal holds and retention reach the replica. Under a Deny of
    ``s3:DeleteObjectVersion``, delete markers do. After the update of both sites, run ``resync.yml`` for such buckets.
  - >-
    server - a replica is no longer refused for the bucket's default encryption or retention, for the class ``STANDARD``, for tags that have
    changed since its upload, or for the days of retention that have passed.
  - >-
    server - an IAM or session policy that demands an encryption, a storage class, tags or a retention no longer refuses parts, completions,
    copies and members of archives that meet it.
  - >-
    server - a demand for tags, a storage class or a retention no longer refuses key rotations and ``retrieve.yml``. A batch job can pull into a
    bucket whose default encryption meets its policy.
  - >-
    resync.yml - the repair of a damaged replica keeps the class ``REDUCED_REDUNDANCY``.
