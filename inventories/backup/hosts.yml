---
# One spare machine that keeps all versions of the cluster's buckets (docs/backup.md). Replace the example address.
minio_server:
  hosts:
    backup1: {ansible_host: 198.51.100.11}
minio_lb:
  hosts:
    backup1:
# It reports what its scrub finds, and a drive that fills up.
minio_monitoring:
  hosts:
    backup1:
