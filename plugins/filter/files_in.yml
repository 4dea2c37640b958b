DOCUMENTATION:
  name: files_in
  short_description: Internal. List the files of a directory in the format of the host module
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
