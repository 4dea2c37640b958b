---
__molecule_password: correct horse
# The URL of the HTTP proxy that the hosts use. It runs on the third host and logs every request.
__molecule_proxy: http://198.18.23.13:3128
__molecule_controller: 198.18.23.1

# Move Prometheus off its default port 9090, which Cockpit uses on these hosts.
minio_prometheus_port: 9091
# Grafana is optional here, because the hosts' HTTP proxy blocks its package repository.
minio_grafana_required: false
grafana_apt_key: https://packages.example.com/gpg.key
