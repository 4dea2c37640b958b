DOCUMENTATION:
  name: table
  short_description: A table that comes with the collection
  description: For the roles of this collection. It may change with every release.
  version_added: 1.1.0
