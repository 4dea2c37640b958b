DOCUMENTATION:
  name: files_in
  short_description: Describe the files of a folder for the module host
  description: For the roles of this collection. It may change with every release.
  version_added: 1.1.0
