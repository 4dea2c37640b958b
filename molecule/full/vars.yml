---
minio_lb_address: 198.18.2.10
minio_server_manage_hosts_file: true
__molecule_tests: [molecule/full, molecule/shared]
