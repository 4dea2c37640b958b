DOCUMENTATION:
  name: drive_content
  short_description: Whether a file system may become a drive of a MinIO node
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
