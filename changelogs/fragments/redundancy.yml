---
major_changes:
  - >-
    Redundancy comes back without an operator. For releases without the integrity patches the new service ``minio-healer`` heals the cluster
    after every outage, bucket settings included (``minio_server_auto_heal``). A reboot needs no ``heal.yml`` afterwards.
minor_changes:
  - >-
    A deep scrub verifies the checksums of all objects every 30 days (``minio_server_scrub_days``, ``minio_server_scrub_mib_per_second``).
  - >-
    The metrics ``oracle1_minio_repair_*``, dashboard panels and the alert ``MinioRedundancyReduced`` show whether objects lack redundancy,
    and since when.
  - >-
    ``verify.yml`` and ``status.yml`` fail while objects lack redundancy or cannot be repaired. ``verify.yml`` first waits for up to
    ``minio_verify_repair_timeout`` seconds.
  - >-
    With the patched server a rolling restart waits for the repair journals instead of healing all objects after each node, and the waits of
    17 seconds are gone. The update to that server heals before the first node and after the last.
  - heal - the result ``buckets`` has the counts of each bucket.
bugfixes:
  - >-
    ``heal.yml`` also repairs the server configuration, IAM and bucket settings. For a release without the integrity patches it says what it
    cannot repair, and names hidden objects.
  - >-
    ``MinioHealFailing`` fires only for objects that cannot be repaired, not after every outage. It has the label ``node`` instead of
    ``server``.
  - >-
    ``replace_drive.yml`` restores redundancy before it removes a drive that works.
