DOCUMENTATION:
  name: grafana_prometheus_url
  short_description: Internal. URL of the Prometheus on Grafana's host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
