---
argument_specs:
  main:
    short_description: Prometheus, Alertmanager and exporters for a MinIO cluster
    description:
      - Installs node_exporter and a small collector on every host. The collector reports certificate expiry, node health as each load balancer sees
        it, a checksum of the MinIO environment, and nginx counters. Hosts in C(minio_monitoring) also get Prometheus and Alertmanager.
      - Uses the distribution's packages, or the upstream archives if there are none, with hardened systemd units. promtool and amtool validate each
        configuration before it is installed. Configuration changes cause a reload, not a restart.
      - Scrapes MinIO over verified TLS, with the token of a user that may only read metrics.
      - On its own, the role first runs C(minio_preflight) and locks the cluster.
    options:
      minio_prometheus_listen_address:
        description: >-
          Listen address of Prometheus and Alertmanager. Use either the host's address in the cluster or loopback, which report.yml cannot query.
          Empty means all interfaces.
        type: str
        default: ''
      minio_prometheus_external_url:
        description: External URL of Prometheus, for links in notifications.
        type: str
      minio_prometheus_alertmanager_external_url:
        description: External URL of Alertmanager, for links in notifications.
        type: str
      minio_prometheus_runbook_url:
        description: URL of the alert runbook. Each alert links to its own heading on that page. By default Prometheus serves it.
        type: str
      minio_prometheus_retention_time:
        description: Retention time of metrics.
        type: str
        default: 30d
      minio_prometheus_retention_size:
        description: Maximum disk space for metrics. Empty means no limit.
        type: str
        default: 8GB
      minio_prometheus_export_dir:
        description: Directory on the controller. It gets a folder with the cluster's name, with scrape configuration, token and rules for your own Prometheus.
        type: str
        default: ""
      minio_prometheus_remote_write:
        description: Prometheus C(remote_write) entries, passed on unchanged. Keep secrets in files, and use options such as C(password_file).
        type: list
        elements: dict
        default: []
      minio_prometheus_extra_scrape_configs:
        description: Additional Prometheus C(scrape_configs) entries, passed on unchanged.
        type: list
        elements: dict
        default: []
      minio_prometheus_extra_rule_files:
        description: Paths of additional rule files on the monitoring host.
        type: list
        elements: str
        default: []
      minio_prometheus_buckets:
        description:
          - Buckets whose request metrics are scraped from every node.
          - By default MinIO reports requests and latency only for the first 100 buckets in alphabetical order. Usage metrics cover all buckets.
        type: list
        elements: str
        default: []
      minio_prometheus_interval:
        description: Scrape interval in seconds.
        type: int
        default: 15
      minio_prometheus_pace:
        description:
          - Multiplier for all scrape, rule and notification durations. Keep 1 in production.
          - C(MinioSplitView) always waits at least 75 seconds, because MinIO caches its metric for a minute.
        type: float
        default: 1.0
      minio_prometheus_receivers:
        description:
          - Alertmanager receivers. The first one gets the alerts that match no route. Secrets are written to separate files that Alertmanager reads.
          - A receiver can combine several notification channels.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: Name of the receiver. It is also used in the names of its secret files.
            type: str
            required: true
          email:
            description: Send notifications by email.
            type: dict
            options:
              to:
                description: Recipient addresses.
                type: str
                required: true
              from:
                description: Sender address.
                type: str
                required: true
              smarthost:
                description: SMTP server as host:port.
                type: str
                required: true
              username:
                description: SMTP user name.
                type: str
              password:
                description: SMTP password.
                type: str
                no_log: true
              require_tls:
                description: Whether STARTTLS is required. True if unset.
                type: bool
          webhook:
            description: Send notifications to a webhook with HTTP POST.
            type: dict
            options:
              url:
                description: URL of the webhook.
                type: str
                required: true
              token:
                description: Bearer token.
                type: str
                no_log: true
              username:
                description: User for basic authentication.
                type: str
              password:
                description: Password for basic authentication.
                type: str
                no_log: true
              ca_file:
                description: CA bundle that verifies the webhook's certificate, as a path on the monitoring host.
                type: str
          slack:
            description: Send notifications to a Slack incoming webhook.
            type: dict
            options:
              url:
                description: URL of the Slack webhook. It is treated as a secret.
                type: str
                required: true
                no_log: true
              channel:
                description: Slack channel to post to.
                type: str
                required: true
              title:
                description: Alertmanager template for the message title.
                type: str
              text:
                description: Alertmanager template for the message text.
                type: str
          pagerduty:
            description: Send notifications to PagerDuty (Events API v2).
            type: dict
            options:
              routing_key:
                description: PagerDuty integration key.
                type: str
                required: true
                no_log: true
              severity:
                description: Alertmanager template for the event severity.
                type: str
      minio_prometheus_routes:
        description: Alertmanager routes, which send matching alerts to a receiver.
        type: list
        elements: dict
        default: []
        options:
          receiver:
            description: Name of a receiver in O(minio_prometheus_receivers).
            type: str
            required: true
          matchers:
            description: Label matchers, for example C(severity="critical").
            type: list
            elements: str
          continue:
            description: Whether a matching alert is also checked against the following routes.
            type: bool
      minio_prometheus_heartbeat:
        description: Name of a receiver that gets a message each minute, so that an outside service notices when the monitoring stops.
        type: str
        default: ""
        version_added: 1.4.0
      minio_prometheus_group_wait:
        description: Seconds to wait before the first notification for a group of alerts.
        type: int
        default: 30
      minio_prometheus_group_interval:
        description: Seconds between notifications about changes in a group of alerts.
        type: int
        default: 300
      minio_prometheus_repeat_interval:
        description: Seconds before the notification for an alert that still fires is repeated.
        type: int
        default: 14400
      minio_prometheus_limits:
        description: Overrides for alert thresholds.
        type: dict
        default: {}
        options:
          capacity_warning_percent:
            description: C(MinioCapacityHigh) fires when more than this percentage of the usable capacity is used.
            type: int
            default: 80
          capacity_critical_percent:
            description: C(MinioCapacityCritical) fires when more than this percentage of the usable capacity is used.
            type: int
            default: 90
          days_until_full:
            description: C(MinioFullSoon) fires when the cluster will be full within this many days, at the growth rate of the last day.
            type: int
            default: 14
          inodes_free_percent:
            description: C(MinioInodesLow) fires when less than this percentage of inodes is free.
            type: int
            default: 10
          system_free_percent:
            description: C(MinioSystemDiskFull) fires when less than this percentage of C(/) or C(/var) is free.
            type: int
            default: 10
            version_added: 1.2.0
          error_percent:
            description: C(MinioErrorRatio) fires when more than this percentage of all requests fails.
            type: int
            default: 1
          api_error_percent:
            description: C(MinioApiErrors) fires when more than this percentage of the requests to one S3 API fails.
            type: int
            default: 5
          slow_seconds:
            description: C(MinioSlowRequests) fires when the 99th percentile of the time to first byte exceeds this many seconds.
            type: int
            default: 1
          requests_percent:
            description: C(MinioRequestsWaiting) fires when a node uses more than this percentage of its concurrent request limit.
            type: int
            default: 90
          waiting_requests:
            description: C(MinioRequestsWaiting) also fires when more requests than this are queued on a node. Only some releases queue requests.
            type: int
            default: 10
          rejected_per_second:
            description: C(MinioRequestsRejected) fires when a node rejects more invalid requests per second than this.
            type: int
            default: 1
          heal_hours:
            description: C(MinioHealBacklog) fires when a drive has been healing for this many hours.
            type: int
            default: 24
          scanner_hours:
            description: C(MinioScannerStalled) fires when the scanner has made no progress for this many hours.
            type: int
            default: 6
          usage_hours:
            description: C(MinioUsageStale) fires when the bucket usage data is older than this many hours.
            type: int
            default: 48
          replication_backlog:
            description: C(MinioReplicationBacklog) fires when more objects than this are queued for replication on a node.
            type: int
            default: 1000
          replication_minutes:
            description: C(MinioReplicationLate) fires when a change has not reached its replica for this many minutes.
            type: int
            default: 15
          ilm_backlog:
            description: C(MinioIlmBacklog) fires when more lifecycle expirations and transitions than this are queued on a node.
            type: int
            default: 10000
          certificate_warning_days:
            description: C(MinioCertificateExpiry) fires when a certificate expires within this many days.
            type: int
            default: 30
          certificate_critical_days:
            description: C(MinioCertificateExpiryCritical) fires when a certificate expires within this many days.
            type: int
            default: 7
          clock_skew_seconds:
            description: C(MinioClockSkew) fires when the hosts' clocks differ by more than this many seconds.
            type: int
            default: 2
          backup_hours:
            description: C(MinioBackupTooOld) fires when the last successful backup is older than this many hours.
            type: int
            default: 26
          drift_hours:
            description: C(MinioDriftNotLookedFor) fires when the last drift check is older than this many hours.
            type: int
            default: 48

  leave:
    short_description: Internal. Stop Prometheus and Alertmanager and remove their secrets, but keep the metrics
    description: For the roles and playbooks of this collection.

  leave_exporter:
    short_description: Internal. Stop the collector and node_exporter
    description: For the roles and playbooks of this collection.

  remove:
    short_description: Internal. Uninstall Prometheus, Alertmanager, node_exporter and the collector
    description: For the roles and playbooks of this collection.
