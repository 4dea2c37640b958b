DOCUMENTATION:
  name: topology
  short_description: Internal. Plan a MinIO cluster from its hosts and drives
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
