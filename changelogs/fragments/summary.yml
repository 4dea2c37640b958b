---
release_summary: >-
  **Update soon: the server of 1.3.0 and earlier can report damaged data as repaired.** A drive can lack parts after a repair or a deep heal,
  so that the next failure loses the object. A new drive can stay unhealed. After a network partition, a node can keep revoked access.
  A ``read-write`` account can remove all versions with a forced delete. Hosts that start from old
  snapshots can destroy locked versions, a restart can lose queued notifications, and listings can omit objects.
  This release patches those faults, but it cannot bring back lost versions. After ``site.yml``, run a deep ``heal.yml``, and compare
  important buckets with a backup or a second site. ``docs/update.md`` has the steps, and ``docs/patches.md`` lists each fault.
