DOCUMENTATION:
  name: grafana_values
  short_description: Internal. Quote the values of grafana.ini
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.4.0
