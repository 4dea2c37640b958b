DOCUMENTATION:
  name: preload
  short_description: Load once what the processes of all tasks need
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
