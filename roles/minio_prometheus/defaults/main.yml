---
# Listen address of Prometheus and Alertmanager, either the host's address in the cluster or loopback. Empty means all interfaces.
minio_prometheus_listen_address: ""

# External URLs of Prometheus, Alertmanager and the alert runbook. Notifications link to them.
minio_prometheus_external_url: "{{ __minio.monitoring.link(minio_prometheus_port) }}"
minio_prometheus_alertmanager_external_url: "{{ __minio.monitoring.link(minio_prometheus_alertmanager_port) }}"
minio_prometheus_runbook_url: "{{ minio_prometheus_external_url.rstrip('/') }}/user/runbook.html"

# Metrics retention by time and by size. "" means no size limit.
minio_prometheus_retention_time: 30d
minio_prometheus_retention_size: 8GB

# Prometheus remote_write entries, passed on unchanged. Keep secrets in files, and use options such as password_file.
minio_prometheus_remote_write: []

# Additional Prometheus scrape_configs and rule_files entries, passed on unchanged.
minio_prometheus_extra_scrape_configs: []
minio_prometheus_extra_rule_files: []

# Buckets whose request metrics are scraped from every node. By default MinIO reports requests and latency only for the first 100 buckets in
# alphabetical order, so list other important buckets here. Usage metrics cover all buckets.
minio_prometheus_buckets: []

# Scrape interval in seconds.
minio_prometheus_interval: 15

# Factor by which all scrape intervals, alert durations and notification delays are multiplied. Keep 1 in production. Tests use a smaller value to run faster.
minio_prometheus_pace: 1.0

# Alertmanager receivers: a list of {name, email, webhook, slack, pagerduty}. The first one gets the alerts that match no route.
minio_prometheus_receivers: []
#  - name: operators
#    email: {to: ops@example.com, from: minio@example.com, smarthost: "mail.example.com:587", username: minio, password: "{{ vault_smtp_password }}"}
#  - name: on-call
#    pagerduty: {routing_key: "{{ vault_pagerduty_key }}"}
#    slack: {url: "{{ vault_slack_url }}", channel: "#storage"}
#    webhook: {url: "https://hooks.example.com/minio", token: "{{ vault_webhook_token }}"}

# Alertmanager routes, which send matching alerts to a receiver: {receiver, matchers, continue}.
minio_prometheus_routes: []
#  - {receiver: on-call, matchers: ['severity="critical"']}

# Name of a receiver that gets a message each minute, so that an outside service notices when the monitoring stops.
minio_prometheus_heartbeat: ""

# Seconds that Alertmanager waits before the first notification about a group of alerts.
minio_prometheus_group_wait: 30
# Seconds between notifications about changes in a group of alerts.
minio_prometheus_group_interval: 300
# Seconds after which an unchanged notification is sent again.
minio_prometheus_repeat_interval: 14400

# Overrides for alert thresholds, for example {capacity_warning_percent: 70}. The role's README lists all thresholds.
minio_prometheus_limits: {}

# Directory on the controller that gets the files for your own Prometheus (docs/monitoring.md).
minio_prometheus_export_dir: ""
