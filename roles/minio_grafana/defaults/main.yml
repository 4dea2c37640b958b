---
# Install Grafana from its makers' packages, with the role grafana.grafana.grafana. With false, only data source and dashboards are
# written, for a Grafana that exists on this host.
minio_grafana_install: true

# Whether a host that does not reach the packages' repository fails. With false it says so in one line and goes without Grafana.
minio_grafana_required: true

# Address that Grafana listens on.
minio_grafana_listen_address: "0.0.0.0"

# The first administrator.
minio_grafana_admin_user: admin
minio_grafana_admin_password: "{{ lookup('oracle1.minio.secret', 'grafana') }}"

# Further settings of grafana.ini, by section, for example {smtp: {enabled: true, host: "mail.example.com:25"}}.
minio_grafana_settings: {}

# Prometheus as Grafana reaches it; by default the one that minio_prometheus runs on the same host.
minio_grafana_prometheus_url: "{{ __minio_grafana_own_prometheus }}"

# Certificate of the authority that Prometheus has its own from, as text; by default the cluster's. Empty: Grafana's host trusts it already.
minio_grafana_prometheus_authority: "{{ __minio_ca }}"

# Where the files go, who reads them, and which unit is restarted after a change; empty for none.
minio_grafana_provisioning_dir: /etc/grafana/provisioning
minio_grafana_dashboards_dir: /etc/grafana/minio_dashboards
minio_grafana_group: grafana
minio_grafana_service: grafana-server
