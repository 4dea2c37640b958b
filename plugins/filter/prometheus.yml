DOCUMENTATION:
  name: prometheus
  short_description: Internal. Build the Prometheus configuration for a MinIO cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
