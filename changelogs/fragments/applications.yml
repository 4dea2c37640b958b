---
minor_changes:
  - >-
    apply - users, groups, service accounts and policies of the manifest take ``buckets``, a short form that grants a bucket or a prefix as
    ``read-only``, ``write-only``, ``read-write`` or ``append-only``.
  - >-
    The sample manifest uses the short form. Its users reach the same objects as before. They can now also use HeadBucket and read tags,
    attributes and retention; change tags where they write; and, on a whole bucket, watch for events and list the unfinished uploads where
    they write. If you take over the new sample, its five policies ``oracle1-*`` are detached, and stay until you prune policies.
  - >-
    ``credentials.yml`` writes a folder that S3 clients read as it is, with the CA, an ``env`` file, an AWS profile, ``rclone.conf``, an alias
    for ``mc`` and a Kubernetes Secret (``minio_credentials_dir``, ``minio_credentials_install_dir``, ``minio_credentials_endpoint``).
  - The new page "Applications" has tested examples for common clients, and guides for object lock and bucket notifications.
bugfixes:
  - >-
    ``configure.yml`` creates a notification target and a bucket notification that uses it in one run. It used to fail before the restart
    that the target needs.
