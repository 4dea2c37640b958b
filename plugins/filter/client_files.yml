DOCUMENTATION:
  name: client_files
  short_description: The files of the folder that credentials.yml writes
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
