---
# One spare machine that keeps all versions of the cluster's buckets (docs/object_backup.md). Replace the example address.
minio_server:
  hosts:
    backup1: {ansible_host: 198.51.100.11}
minio_lb:
  hosts:
    backup1:
minio_monitoring:
  hosts: {}
