---
breaking_changes:
  - >-
    S3 Select, fan-out uploads and ZIP browsing (``x-minio-extract``) are off, and get 501. If your clients use them, list them before you
    update: ``minio_server_optional_apis: [select, fanout, zip]``. ``preflight.yml`` and ``adopt.yml`` name those that the cluster's metrics
    show. Earlier servers count only S3 Select by its name.
security_fixes:
  - >-
    server - a nested S3 Select query ended a node, and other queries filled its memory. They needed only the permission to read an object, so
    no credentials in a public bucket.
bugfixes:
  - >-
    server - S3 Select accepts the operator ``<>``, and finds record delimiters of any length.
minor_changes:
  - >-
    cluster_info - ``gather`` has the new value ``optional_apis``.
