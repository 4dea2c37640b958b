---
bugfixes:
  - "``configure.yml``, ``heal.yml``, ``restore.yml`` and ``resync.yml`` work with ``minio_lock: false``. They failed with an undefined variable."
