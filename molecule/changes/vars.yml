---
minio_lb_address: 198.18.28.10
minio_server_manage_hosts_file: true
