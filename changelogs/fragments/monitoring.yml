---
minor_changes:
  - The alert ``MinioRequestsWaiting`` fires when a node has almost as many requests as it accepts, and ``MinioSiteReplicationFailing`` when a linked
    site refuses objects.
  - Scrapes of the hosts are much faster, because the node exporter no longer reads the state of all systemd units.
  - The variable ``minio_grafana_prometheus_authority`` connects your own Grafana to a Prometheus with another certificate authority.
bugfixes:
  - The playbooks ``report.yml`` and ``diagnose.yml`` work while a host is down, and ``report.yml`` also without Prometheus.
  - Controllers with ansible-core 2.19 and 2.22 no longer change the hash of the web password in turns.
  - The dashboards showed drives twice, and other forecasts after each reload.
  - Alertmanager of Ubuntu 22.04 accepts receivers with a password for mail or a key for PagerDuty.
  - After a change of the master secret, MinIO refused Prometheus and the backups.
  - Prometheus could not read its certificate if another role had closed ``/etc/minio``.
  - An authority's file with notes in other letters than ASCII raised an alert.
  - Grafana restarted in every run if ``ansible_managed`` contained a date.
  - While a node was down, the alert ``MinioFullSoon`` and the dashboards took its missing space for growth.
  - The name of a receiver may have a slash.
