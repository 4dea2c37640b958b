---
minor_changes:
  - minio_prometheus - the alert ``MinioDataSetAside`` and the metrics ``oracle1_minio_set_aside`` and ``oracle1_minio_leftovers``
    report data that a node keeps, although the other drives lack it.
bugfixes:
  - server - a drive whose writes hang goes offline within 30 seconds, also while it serves reads (DATA-59).
  - server - a DeleteObjects request that an offline drive missed is repaired (DATA-60).
  - server - a running upload that has lost a drive counts as a pending repair, so a rolling restart waits up to ten minutes for it (DATA-61).
  - server - an object that a drive refuses to repair is reported with that drive, and no longer blocks all maintenance.
  - server - requests keep their locks when two nodes reconnect. A request that has lost its lock gets status 503 instead of 499.
  - server - uploads and downloads go on without a node that is frozen or cut off. They waited for it, and could keep their key locked.
  - minio-healer, heal.yml - on unpatched builds, also repair a node that has started with default bucket settings, and so without versioning.
