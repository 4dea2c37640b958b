DOCUMENTATION:
  name: blocking_changes
  short_description: Internal. List the server changes that cannot be applied while a node is down
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
