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
