---
minio_server_manage_hosts_file: true
# Cockpit uses port 9090.
minio_prometheus_port: 9091
# The HTTP proxy blocks Grafana's package repository.
minio_grafana_required: false
grafana_apt_key: https://packages.example.com/gpg.key
