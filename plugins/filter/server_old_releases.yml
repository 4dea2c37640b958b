DOCUMENTATION:
  name: server_old_releases
  short_description: Internal. The directories of MinIO releases that a node no longer needs
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
