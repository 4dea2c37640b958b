DOCUMENTATION:
  name: alertmanager
  short_description: Internal. Build the Alertmanager configuration and its secret files
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
