DOCUMENTATION:
  name: server_drives
  short_description: Internal. Plan the action for each drive of a MinIO node
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
