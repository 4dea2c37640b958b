DOCUMENTATION:
  name: server_drive_files
  short_description: Internal. Files that prepare empty drives, for the module host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
