---
bugfixes:
  - adopt.yml - a cluster whose stored settings name a ``queue_dir`` keeps sending events after its takeover. The queue moves to ``/var/lib/minio-queue``.
