---
# Only the properties of the lab hosts. All other variables come from each release's sample inventory.
minio_server_drives:
  - path: /mnt/minio/drive1
    device: /dev/vdb
    format: true
minio_preflight_resources: warn
minio_grafana_required: false
