DOCUMENTATION:
  name: server_empty_drives
  short_description: Internal. Drives of a node that MinIO has not formatted yet
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
