---
minor_changes:
  - The default build has the admin console, with users, groups, policies, access keys, bucket settings, events, logs and
    graphs from the cluster's Prometheus (``docs/console.md``). With OIDC, the login form for other users is under
    ``Other Authentication Methods``.
  - With ``minio_release_corrections`` set to ``all`` and a patch of your own for the console, that patch must fit
    version 1.7.6 of ``github.com/minio/console``. The sets ``1.1.0`` and ``1.2.0`` keep their console.
security_fixes:
  - MinIO patches - the console verifies the certificate of the OIDC provider (ORACLE1-2026-001), limits WebSocket
    messages (ORACLE1-2026-002), and rejects changes that pages of other origins request (ORACLE1-2026-003).
  - MinIO patches - a policy with many wildcards no longer takes exponential time (ORACLE1-2026-004).
  - MinIO patches - a bulk delete of ``a//b`` no longer deletes ``a/b``, which also bypassed Deny statements (ORACLE1-2026-005).
bugfixes:
  - MinIO patches - the console's share links name the S3 port, so they open outside the administrators' networks.
  - MinIO patches - a presigned POST may have the condition ``starts-with`` on ``$tagging``.
