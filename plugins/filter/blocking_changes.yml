DOCUMENTATION:
  name: blocking_changes
  short_description: The changes of a server that cannot wait for a node that is down
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
