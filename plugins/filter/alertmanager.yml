DOCUMENTATION:
  name: alertmanager
  short_description: The configuration of Alertmanager and the secrets beside it
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
