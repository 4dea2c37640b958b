---
# Settings of heal.yml and resync.yml.

# Buckets to heal (empty: all), the scan mode (`deep` verifies every checksum), and a file on the controller for the JSON result.
minio_heal_buckets: "{{ minio_care_heal_buckets | default([]) }}"
minio_heal_scan: "{{ minio_care_heal_scan | default('normal') }}"
minio_heal_report: "{{ minio_care_heal_report | default('') }}"

# Buckets to resync. Empty: all buckets that have replication rules.
minio_resync_buckets: "{{ minio_care_resync_buckets | default([]) }}"
