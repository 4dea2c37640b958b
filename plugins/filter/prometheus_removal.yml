DOCUMENTATION:
  name: prometheus_removal
  short_description: Internal. Monitoring units, packages and files to remove
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
