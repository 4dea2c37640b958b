---
security_fixes:
  - A Deny in a bucket policy binds accounts (ORACLE1-2026-030), and a client cannot forge its address with ``X-Forwarded-For`` (SN-2026-018).
  - A Deny of ``s3:ListBucketVersions`` holds although ``s3:ListBucket`` is allowed, and so does a Deny of the actions on the tags of a version.
  - A fan-out upload needs the permission for each of its keys.
  - >-
    Policy conditions see the fields of a form upload, the versions in a bulk delete, the remaining retention days of an upload, and the signature
    version of an upload with a trailer. ``Null`` is true for a missing ``aws:Referer``, ``aws:UserAgent``, ``aws:username``, ``aws:userid`` or
    ``s3:versionid``.
