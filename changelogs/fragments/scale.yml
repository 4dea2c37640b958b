---
minor_changes:
  - heal, pool - ``stall_timeout`` waits as long as there is progress. Heals, decommissions and rebalances no longer fail for their duration.
  - heal - shows the time left. On the patched server it continues after a reboot, and with ``state_path`` after an interrupted run.
  - minio_server_heal_timeout, minio_verify_repair_timeout - the wait for the patched server's repairs counts from their last progress.
  - monitoring - the alert ``MinioScrubOverdue``.
bugfixes:
  - expand.yml and restarts while a node or drive is away no longer heal all objects on the default build.
  - heal - only the objects that failed are retried, also for a new drive. ``recursive=false`` scans no objects on the default build.
  - minio-healer - the scrub continues where it was. On other builds an interrupted bucket no longer holds up the others.
  - server - the repair of many small missed versions of a key writes their data once.
  - server - the heal of a new drive pauses while another node reboots, and continues where it was.
