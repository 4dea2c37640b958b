DOCUMENTATION:
  name: grafana_source
  short_description: Internal. The names of a cluster's data source in Grafana
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.4.0
