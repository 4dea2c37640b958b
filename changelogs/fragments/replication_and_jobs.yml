---
breaking_changes:
  - >-
    server - a replication rule with several tags sends only objects that have all of them. To send those with any, write a rule for each tag.
  - >-
    server - a batch job that pulls into a bucket with versioning needs ``s3:ReplicateObject``. A filter on tags needs ``s3:GetObjectTagging``,
    and one on metadata ``s3:GetObject``. Grant them to the account that starts the job.
  - >-
    server - a batch expiry keeps objects of exactly the size in ``lessThan`` or ``greaterThan``, and rejects ``greaterThan: 0``.
    To include that size, move the limit by one byte.
  - >-
    apply, bucket - an account other than root needs ``admin:ExportIAM`` to compare a replication target's key. Without it, each run sends the key
    again and reports a change.
security_fixes:
  - >-
    server - a batch job fails when its account is disabled or loses a permission, and is authorized again before it resumes.
  - >-
    server - a policy's condition on tags protects a stored version from replication, and a version that only the other site has from tagging.
    A read that the other site serves no longer shows a lock, a size or a key's existence without the permission.
  - >-
    server - a stored replication rule no longer uses the target of another bucket.
bugfixes:
  - >-
    server - a batch job that pushes no longer cuts compressed objects off. Compare the sizes of earlier copies, and replace the shorter ones.
    It also no longer reports success for unreadable objects or failed retries, skips versions in a retry, or leaves keys locked.
  - >-
    server - a finished batch expiry no longer runs again after a restart. An interrupted job resumes after 15 seconds instead of hours.
  - >-
    server - a batch expiry of deleted objects no longer removes a live object whose newest version awaits the replication of its delete.
  - >-
    server - an encryption context that is not UTF-8 gets 400 in a key rotation or an upload. It made the object unreadable.
  - >-
    server - a node no longer ends if a bucket is deleted during its resync, or if the source of a batch job lists invalid tags.
  - >-
    server - a resync counts the versions that it could not send, resumes after a restart, and stays cancelled.
  - >-
    server - new tags of a folder or a null version reach the replica. So do a missed delete marker of a rule with tags, and a delete that a
    paused target has missed.
  - >-
    server - a replica with an incomplete SSE-C key gets 400, and the size of a multipart replica is that of its parts.
  - >-
    server - tagging an absent key of a replicated bucket gets 404, and concurrent edits of a replication target no longer undo each other.
  - >-
    server - a read by part number that a replication target serves returns each part, with its range and the number of parts.
  - >-
    server - a resumed batch job that pulls counts each object once.
