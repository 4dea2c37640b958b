---
security_fixes:
  - >-
    server - with ``minio_domain``, a presigned URL of signature version 2 no longer opens another bucket under a ``Host`` in brackets.
  - >-
    server - a Deny or ``NotResource`` such as ``arn:aws:s3:::*-prod`` now holds for the buckets that it names. Users could list and delete them.
  - >-
    server - a bzip2 archive, a CORS preflight, an anonymous WebSocket of the console, and S3 Select on nested JSON or on ARM cost bounded memory and time.
  - >-
    server - a bucket's CORS rules also hold while its other settings cannot be loaded.
bugfixes:
  - >-
    server - the trailing checksum of a padded Snowball archive is compared, and its ETag is that of the whole archive.
  - >-
    server - an object with invalid tags, which earlier builds stored from archives, no longer stops its replication.
  - >-
    server - an environment variable whose value begins with ``env`` is no longer dropped, or a reason not to start.
  - >-
    server - the console no longer creates a bucket without the quota that was asked for, and its page API no longer spoils the allowed origins.
  - >-
    server - on ARM, S3 Select reports a failed read of JSON lines instead of a short result.
  - >-
    server - objects whose key was sealed with DARE 1.0 can be decrypted, and a CORS rule for the origin ``null`` answers with ``null``.
breaking_changes:
  - >-
    server - a new policy with a resource such as ``*secret*`` is refused, because it was read as ``secret*``. Write ``arn:aws:s3:::*secret*``.
  - >-
    server - a stored Deny or ``NotResource`` whose pattern matches the end of a bucket's name takes effect for that bucket.
    Check such policies before you update.
