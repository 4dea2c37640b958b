---
breaking_changes:
  - >-
    server - a release ships only its own patch set and that of the previous release. ``minio_release_corrections`` rejects ``1.1.0`` to ``1.4.0``,
    and paths into those sets. Replace them with ``all`` or ``1.5.0``. A cluster that runs one of those builds still updates directly.
    If you need a way back to the server of 1.4.0, update to 1.5.0 first.
  - >-
    server - ``minio_release_corrections`` rejects the names of single patches, such as ``repair-journal``. Replace them with ``all``.
    Your own patch files still apply, but their header ``needs`` no longer selects anything. List ``all``, or the needed files, beside them.
removed_features:
  - make certify - the target and ``certified.yml`` are removed. Preflight warns of every MinIO release except the default one.
