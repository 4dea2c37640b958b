---
breaking_changes:
  - >-
    A Deny in a bucket policy binds every account, also root (ORACLE1-2026-030). An update or a migration stops if an existing statement would
    bind users, and prints the condition that keeps its old meaning. To have it enforced, run with ``-e minio_enforce_bucket_deny=true``.
  - >-
    The server rejects a new bucket policy with a ``Principal`` other than ``*``, or with a Deny whose condition it cannot evaluate as AWS does.
    Name users in a condition on ``aws:username``.
  - >-
    The nodes believe ``X-Forwarded-For`` and similar headers only from the cluster's nodes and load balancers, and from ``minio_lb_trusted_proxies``
    (SN-2026-018). Before the update, add each proxy that connects to the nodes directly. ``aws:SecureTransport`` follows such a proxy's
    ``X-Forwarded-Proto``.
  - >-
    A forced delete and a batch job need the permission for all keys below their prefix, and get 403 if a Deny could match one of them.
    Use ``mc rm -r``, or a narrower prefix.
security_fixes:
  - A Deny of ``s3:ListBucketVersions`` holds although ``s3:ListBucket`` is allowed, and so does a Deny of the actions on the tags of a version.
  - A fan-out upload needs the permission for each of its keys.
  - >-
    Policy conditions see the fields of a form upload, the versions in a bulk delete, the remaining retention days of an upload, and the signature
    version of an upload with a trailer. ``Null`` is true for a missing ``aws:Referer``, ``aws:UserAgent``, ``aws:username``, ``aws:userid`` or
    ``s3:versionid``.
