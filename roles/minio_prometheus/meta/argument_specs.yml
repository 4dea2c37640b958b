---
argument_specs:
  main:
    short_description: Prometheus, Alertmanager and exporters for a MinIO cluster
    description:
      - On every host node_exporter and a small collector (certificates, the load balancer's view of the nodes, the server's environment, what nginx
        counts); on hosts of C(minio_monitoring) Prometheus and Alertmanager.
      - From the distribution's packages, or the publisher's archives where it has none, in hardened units. Configurations are checked by promtool
        and amtool before they land, and reloaded rather than restarted.
      - Scrapes MinIO with the token of an account that may read metrics and nothing else, over verified TLS.
      - Needs gathered facts (C(min)) of the host.
    options:
      minio_prometheus_listen_address:
        description: Address that Prometheus and Alertmanager listen on, empty for all.
        type: str
        default: ''
      minio_prometheus_external_url:
        description: How users reach Prometheus.
        type: str
      minio_prometheus_alertmanager_external_url:
        description: How users reach Alertmanager.
        type: str
      minio_prometheus_runbook_url:
        description: Page that explains the alerts. Each alert links to its heading there.
        type: str
        default: https://github.com/oracle1/oracle1.minio/blob/main/docs/alerts.md
      minio_prometheus_retention_time:
        description: How long samples are kept.
        type: str
        default: 30d
      minio_prometheus_retention_size:
        description: How much Prometheus stores at most, empty for no limit.
        type: str
        default: 8GB
      minio_prometheus_remote_write:
        description: Further storage, in Prometheus' own form. Name files for secrets.
        type: list
        elements: dict
        default: []
      minio_prometheus_extra_scrape_configs:
        description: Further jobs, in Prometheus' own form.
        type: list
        elements: dict
        default: []
      minio_prometheus_extra_rule_files:
        description: Further rule files on the monitoring host.
        type: list
        elements: str
        default: []
      minio_prometheus_buckets:
        description:
          - Buckets whose requests are counted one by one on every node.
          - The server counts requests and latency per bucket for the first 100 buckets of the alphabet only. Usage is known for all.
        type: list
        elements: str
        default: []
      minio_prometheus_interval:
        description: Seconds between two scrapes.
        type: int
        default: 15
      minio_prometheus_pace:
        description:
          - Factor on every duration of scrapes, rules and notifications. 1 for real clusters.
          - What the server itself keeps for a minute is waited for at any pace.
        type: float
        default: 1.0
      minio_prometheus_receivers:
        description:
          - Where alerts go. The first one gets what no route takes. Secrets are written to files that Alertmanager reads.
          - A receiver may have several ways at once.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: Name of the receiver, part of file names.
            type: str
            required: true
          email:
            description: By mail.
            type: dict
            options:
              to:
                description: Addresses.
                type: str
                required: true
              from:
                description: Sender.
                type: str
                required: true
              smarthost:
                description: host:port of the mail server.
                type: str
                required: true
              username:
                description: User at the mail server.
                type: str
              password:
                description: Password at the mail server.
                type: str
                no_log: true
              require_tls:
                description: Whether STARTTLS is demanded. True unless given.
                type: bool
          webhook:
            description: By an HTTP POST.
            type: dict
            options:
              url:
                description: Address.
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
                description: Authorities of the address, a file on the monitoring host.
                type: str
          slack:
            description: By a Slack webhook.
            type: dict
            options:
              url:
                description: Address of the webhook, a secret.
                type: str
                required: true
                no_log: true
              channel:
                description: Channel.
                type: str
                required: true
              title:
                description: Alertmanager's template of the title.
                type: str
              text:
                description: Alertmanager's template of the text.
                type: str
          pagerduty:
            description: By PagerDuty, Events API v2.
            type: dict
            options:
              routing_key:
                description: Integration key.
                type: str
                required: true
                no_log: true
              severity:
                description: Alertmanager's template of the severity.
                type: str
      minio_prometheus_routes:
        description: Which alerts go to which receiver, in Alertmanager's own form.
        type: list
        elements: dict
        default: []
        options:
          receiver:
            description: Name of a receiver.
            type: str
            required: true
          matchers:
            description: Conditions, for example C(severity="critical").
            type: list
            elements: str
          continue:
            description: Whether the routes after it are asked too.
            type: bool
      minio_prometheus_group_wait:
        description: Seconds that alerts are collected before a message.
        type: int
        default: 30
      minio_prometheus_group_interval:
        description: Seconds between messages of a group.
        type: int
        default: 300
      minio_prometheus_repeat_interval:
        description: Seconds until a message is repeated.
        type: int
        default: 14400
      minio_prometheus_limits:
        description: Limits of the alerts that should differ from the usual ones.
        type: dict
        default: {}
        options:
          capacity_warning_percent:
            description: Percent of the usable space from which on C(MinioCapacityHigh) fires.
            type: int
            default: 80
          capacity_critical_percent:
            description: Percent of the usable space from which on C(MinioCapacityCritical) fires.
            type: int
            default: 90
          days_until_full:
            description: Days until the cluster is full, at the pace of the last day.
            type: int
            default: 14
          inodes_free_percent:
            description: Least percent of free inodes.
            type: int
            default: 10
          system_free_percent:
            description: Least percent of free space in C(/) and C(/var).
            type: int
            default: 10
            version_added: 1.2.0
          error_percent:
            description: Percent of all requests that fail.
            type: int
            default: 1
          api_error_percent:
            description: Percent of the requests of one API that fail.
            type: int
            default: 5
          slow_seconds:
            description: Seconds to the first byte for the slowest of a hundred requests.
            type: int
            default: 1
          requests_percent:
            description: Percent of the requests that a node takes at once.
            type: int
            default: 90
          waiting_requests:
            description: Requests that wait for a slot on a node, with servers that let them wait.
            type: int
            default: 10
          rejected_per_second:
            description: Requests that a node rejects unread, each second.
            type: int
            default: 1
          heal_hours:
            description: Hours that a drive may heal.
            type: int
            default: 24
          scanner_hours:
            description: Hours in which the scanner must have looked at something.
            type: int
            default: 6
          usage_hours:
            description: Hours that the account of usage may be old.
            type: int
            default: 48
          replication_backlog:
            description: Objects that wait for replication on a node.
            type: int
            default: 1000
          ilm_backlog:
            description: Expirations and transitions that wait on a node.
            type: int
            default: 10000
          certificate_warning_days:
            description: Days until a certificate ends, for a warning.
            type: int
            default: 30
          certificate_critical_days:
            description: Days until a certificate ends, for an alarm.
            type: int
            default: 7
          clock_skew_seconds:
            description: Seconds by which the hosts' clocks may differ.
            type: int
            default: 2
          backup_hours:
            description: Hours that the last good backup may be old.
            type: int
            default: 26
          drift_hours:
            description: Hours since the last look for drift.
            type: int
            default: 48

  leave:
    short_description: Internal. Stop Prometheus and Alertmanager and remove their secrets, but keep the metrics

  leave_exporter:
    short_description: Internal. Stop the collector and node_exporter

  remove:
    short_description: Internal. Uninstall Prometheus, Alertmanager, node_exporter and the collector
