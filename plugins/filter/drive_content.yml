DOCUMENTATION:
  name: drive_content
  short_description: Internal. Check whether a file system can be used as a MinIO drive
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
