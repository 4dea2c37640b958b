---
security_fixes:
  - >-
    server - linking sites no longer reuses the secret key of a ``site-replicator-0`` that an earlier link has left.
  - >-
    server - server information no longer has the values of ``MINIO_CERT_PASSWD`` and ``MINIO_IAM_OPA_AUTHTOKEN``, or the path and query of
    a webhook's URL.
bugfixes:
  - >-
    server - a PUT or DELETE of a bucket that names two sub-resources, such as ``?policy&inventory``, gets 501 and changes nothing.
