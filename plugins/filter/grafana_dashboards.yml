DOCUMENTATION:
  name: grafana_dashboards
  short_description: Internal. JSON text of the dashboards in a folder
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
