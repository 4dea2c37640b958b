---
security_fixes:
  - >-
    server - an Allow of the action ``*`` on one bucket no longer grants all buckets and the admin API.
  - >-
    server - an object tag with a key such as ``../username`` no longer replaces the caller's name, address or transport in policy conditions
    and variables.
  - >-
    server - policy conditions see the value that a request really uses. Another spelling of a lock, version ID, KMS key or copy source, a value
    in the query or the body, or a parameter that the operation ignores no longer passes a policy.
  - >-
    server - ``s3:ExistingObjectTag`` no longer sees the new tags of an upload or of PutObjectTagging.
  - >-
    server - a ``*`` or ``?`` in a user's name or claim is no wildcard in a policy variable.
  - >-
    server - conditions now work for ``s3:LocationConstraint``, ``s3:signatureAge`` on uploads, ``aws:groups`` of built-in users, claims that
    are lists, ``Bool`` with ``"False"``, and date operators on ``aws:EpochTime``. An IPv6 address without a prefix length means that address,
    not its /32.
bugfixes:
  - >-
    server - ListBuckets again shows a bucket to a user who may list only the empty prefix and their own folder.
breaking_changes:
  - >-
    server - a Deny of uploads with a negated condition on ``s3:ExistingObjectTag`` now refuses every upload. Use ``s3:RequestObjectTag`` for them.
  - >-
    server - ``aws:groups`` now has the built-in groups, and a Deny of ``UNSIGNED-PAYLOAD`` also binds presigned URLs. Before you update, check
    the policies that use either.
  - >-
    server - an Allow of the action ``*`` now holds only for its resources. Before you update, grant its accounts the other buckets and admin
    actions that they need.
  - >-
    server - a condition now compares the default of an omitted ``prefix``, ``delimiter``, ``max-keys``, storage class, KMS key, metadata
    directive or lifetime. If a policy limits ``s3:max-keys`` or ``svc:DurationSeconds``, make its clients send a value within that limit before
    you update.
  - >-
    server - an Allow of ``s3:*`` with a condition on ``s3:ExistingObjectTag`` no longer grants uploads. Before you update, add an Allow of
    ``s3:PutObject`` with ``s3:RequestObjectTag``.
  - >-
    server - a new policy gets 400 if one of its conditions or variables cannot be enforced. Stored policies keep working. Change the statement
    as the message says.
