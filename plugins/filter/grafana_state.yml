DOCUMENTATION:
  name: grafana_state
  short_description: Internal. Whether Grafana is installed or can be installed
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
