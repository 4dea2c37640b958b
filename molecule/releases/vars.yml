---
# This file describes only the test hosts. All other variables come from the sample inventory of the collection release under test.
minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/vdb
    format: true
minio_preflight_resources: warn
minio_grafana_required: false
