DOCUMENTATION:
  name: prometheus_collector
  short_description: Internal. Configuration of the metrics collector on a host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
