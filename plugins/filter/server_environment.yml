DOCUMENTATION:
  name: server_environment
  short_description: Internal. Lines of the MinIO server's environment file
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
