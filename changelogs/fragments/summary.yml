---
release_summary: >-
  **Update before a decommission or rebalance, and check your data afterwards.** During such a move, the server of 1.4.0 can let a client's
  upload replace a version, even a locked one. If an object was overwritten during a download, wget and rclone may have saved a mix of both
  versions, without an error. A bucket can lack its object lock, and an account that may create buckets could remove it. Objects that a batch
  job pulled are not encrypted. A drive's replacement reported success although versions were lost. A backup site can lack delete markers,
  tags and locks, so that a restore serves deleted objects. This release fixes those faults, but it does not undo them. After ``site.yml``,
  run a deep ``heal.yml`` and ``drift.yml``. If you replicate, also run ``resync.yml`` and ``compare.yml``. ``docs/update.md`` has the commands.
