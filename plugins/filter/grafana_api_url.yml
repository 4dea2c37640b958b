DOCUMENTATION:
  name: grafana_api_url
  short_description: Internal. URL of Grafana's API on its own host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
