DOCUMENTATION:
  name: files_in
  short_description: Describe the files of a folder for the module host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
