---
minio_server_manage_hosts_file: true
# Move Prometheus off its default port 9090, which Cockpit uses on these hosts.
minio_prometheus_port: 9091
# Grafana is optional here, because the hosts' HTTP proxy blocks its package repository.
minio_grafana_required: false
grafana_apt_key: https://packages.example.com/gpg.key
