DOCUMENTATION:
  name: preload
  short_description: Load once what the processes of all tasks need
  description: For the roles of this collection. It may change with every release.
  version_added: 1.1.0
