---
security_fixes:
  - >-
    server - a signed upload form no longer writes other keys, tags or metadata through a fan-out list.
  - >-
    server - policies now see the tags, storage class and lock that a copy inherits, or that a query, a fan-out entry, a member of a Snowball
    archive or a pulled object brings. A batch job that pulls obeys a Deny on a prefix.
  - >-
    server - the target of a replication no longer unpacks an object with the metadata ``snowball-auto-extract``. Update the source.
  - >-
    server - a Deny of ``s3:GetObject`` also binds GetObjectAttributes for a version, and a Deny by tags binds the metadata in a listing and a
    read that a replica serves. The member names of a ZIP file with SSE-C are no longer served without its key.
  - >-
    server - the index of a ZIP file with SSE-S3 or SSE-KMS is encrypted also if an upload or a listing builds it. An index that is already stored
    in plain text stays until the object is written again.
  - >-
    server - PutObjectRetention checks its permission first. Its errors told anonymous clients whether a key exists, and how long it is locked.
bugfixes:
  - >-
    server - CopyObject keeps ``Expires``.
  - >-
    server - a ZIP file that is replaced while it is browsed no longer gets the index and the time of the previous one.
  - >-
    server - a range of a compressed member of a Snowball archive is no longer read from the start of the object.
  - >-
    server - a batch job that pushes small objects keeps their retention and legal hold.
  - >-
    server - the members of a Snowball archive get its tags. In a versioned bucket they become the current version, whatever their file's time
    is.
  - >-
    server - an Allow by ``s3:ExistingObjectTag`` also permits copies, GetObjectAttributes, S3 Select and ZIP members.
breaking_changes:
  - >-
    server - a batch job that pulls gets 403 if a Deny covers a folder that it could write. Give it source prefixes outside that folder. A job
    that pushes locked objects needs ``s3:PutObjectRetention`` and ``s3:PutObjectLegalHold`` at the target.
