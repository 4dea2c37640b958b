DOCUMENTATION:
  name: blocking_changes
  short_description: The changes of a server that cannot wait for a node that is down
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
