DOCUMENTATION:
  name: prometheus_targets
  short_description: Internal. Scrape targets of the cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
