---
# Settings of heal.yml and resync.yml.

# Buckets to heal. Empty: all.
minio_heal_buckets: "{{ minio_care_heal_buckets | default([]) }}"
# Scan mode: `normal`, or `deep` to verify every checksum.
minio_heal_scan: "{{ minio_care_heal_scan | default('normal') }}"
# Whether to reset the settings that verify.yml reports as lost. Run configure.yml afterwards.
minio_heal_reset_settings: false
# An optional file on the controller for the heal's result, as JSON.
minio_heal_report: "{{ minio_care_heal_report | default('') }}"

# Buckets to resync. Empty: all buckets that have replication rules.
minio_resync_buckets: "{{ minio_care_resync_buckets | default([]) }}"
