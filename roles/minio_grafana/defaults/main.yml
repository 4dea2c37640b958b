---
# Install Grafana from the upstream packages, with the role grafana.grafana.grafana. If false, only provision the data source and dashboards for an
# existing Grafana on this host.
minio_grafana_install: true

# Fail if Grafana is not installed and its package repository is unreachable. If false, print a notice and skip Grafana.
minio_grafana_required: true

# Address that Grafana listens on.
minio_grafana_listen_address: "0.0.0.0"

# Credentials of Grafana's initial admin user.
minio_grafana_admin_user: admin
minio_grafana_admin_password: "{{ lookup('oracle1.minio.secret', 'grafana') }}"

# Additional grafana.ini settings by section, for example {smtp: {enabled: true, host: "mail.example.com:25"}}.
minio_grafana_settings: {}

# URL of the Prometheus data source. The default is the Prometheus that minio_prometheus runs on the same host.
minio_grafana_prometheus_url: "{{ __minio.monitoring.local_url() }}"

# CA certificate (PEM text) with which Grafana verifies Prometheus's certificate. The default is the cluster's CA. Empty uses the trust store of Grafana's host.
minio_grafana_prometheus_authority: "{{ __minio_ca }}"

# Directories for Grafana's provisioning files and dashboards.
minio_grafana_provisioning_dir: /etc/grafana/provisioning
minio_grafana_dashboards_dir: /etc/grafana/minio_dashboards
# The group that can read the provisioning files and dashboards.
minio_grafana_group: grafana
# The systemd unit to restart after a change. Empty: no restart.
minio_grafana_service: grafana-server
