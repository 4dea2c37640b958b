DOCUMENTATION:
  name: drive_replacement
  short_description: Internal. Validate and plan the replacement of a drive
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
