---
# Settings of heal.yml and resync.yml.

# Buckets to heal. Empty: all.
minio_heal_buckets: []
# Scan mode: `normal`, or `deep` to verify every checksum.
minio_heal_scan: normal
# Whether to reset the settings that verify.yml reports as lost. Run configure.yml afterwards.
minio_heal_reset_settings: false
# An optional file on the controller for the heal's result, as JSON.
minio_heal_report: ""

# Buckets to resync. Empty: all buckets that have replication rules.
minio_resync_buckets: []
# Repairs, which start no full resync. Each takes BUCKET, BUCKET/PREFIX/, BUCKET/KEY, or / for all replicated buckets.
# Read this path on the replica, and replace its unreadable versions with the cluster's.
minio_resync_damaged: ""
# After `mc undo` in this path, put the cluster's state on top on both sites.
minio_resync_undone: ""
# The code with which resync.yml has listed the keys of minio_resync_undone. A single key needs none.
minio_resync_confirm: ""
