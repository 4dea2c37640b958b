---
__molecule_controller: 198.18.20.1
minio_lb_address: 198.18.20.10
minio_server_drives:
  - path: /mnt/minio/drive1
