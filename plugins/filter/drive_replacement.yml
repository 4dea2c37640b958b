DOCUMENTATION:
  name: drive_replacement
  short_description: Whether and how a drive of a MinIO node is replaced
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
