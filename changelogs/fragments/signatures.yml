---
security_fixes:
  - >-
    server - The holder of a presigned URL can no longer change what it does. With signature version 2, boto3's default, a link that deletes one
    key could destroy a whole prefix. With either version, a link took unsigned tags, storage classes and encryption.
  - >-
    server - A document or Snowball archive that does not match its signed digest is rejected before any of it is applied.
  - >-
    server - Traces, audit entries, logs, errors, metrics, server information and job descriptions no longer contain secret keys, tokens, SSE-C
    keys, signatures, or the passwords in URLs and DSNs. Rotate those of your notification and audit targets if others could read them there.
breaking_changes:
  - >-
    server - As on AWS, an ``x-amz-`` header beside a presigned URL must be signed, or the request gets 400. Checksums are exempt, and so is an
    SSE-C key for a download or a part. Before you upgrade, make your applications pass tags, storage class and encryption when they presign.
  - >-
    server - Signature version 2 cannot sign ``x-minio-`` headers, so such requests get 400. Before you upgrade, change ``mc`` aliases from
    ``--api S3v2`` to ``S3v4``.
bugfixes:
  - >-
    server - ``mc admin trace`` shows S3 requests without ``-a``, and under their names.
  - >-
    server - boto3's default presigned URLs now work with temporary credentials, metadata and C(create_multipart_upload), and tagging an object
    works with signature version 2.
