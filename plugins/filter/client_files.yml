DOCUMENTATION:
  name: client_files
  short_description: Internal. Build the client files that credentials.yml writes
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
