---
release_summary: >-
  **Update soon: the server of 1.2.0 and earlier can destroy data, and report success.** Lifecycle expiry, tiers, RestoreObject, a
  decommission, key rotation, replication and deletes in the console can lose versions or drop their locks. Hosts that start from old
  snapshots can erase a bucket. ``move.yml``, ``move_live.yml`` and ``resync.yml`` could miss objects, and linking two sites removed each
  bucket's default retention. This release patches those faults, but it cannot bring back lost versions. After ``site.yml``, run
  ``heal.yml`` and ``configure.yml --check --diff``, and compare important buckets with a backup or a second site. If you replicate, update
  both sites and run ``resync.yml``. ``docs/update.md`` has the steps, and ``docs/patches.md`` lists each fault.
