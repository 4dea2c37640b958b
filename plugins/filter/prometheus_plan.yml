DOCUMENTATION:
  name: prometheus_plan
  short_description: Internal. Monitoring packages, archives and units of a host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
