---
minio_server_drives:
  - {path: /mnt/minio/drive1, device: /dev/vdb, format: true}
  - {path: /mnt/minio/drive2, device: /dev/vdc, format: true}
minio_server_parity: 1
minio_grafana_required: false
