DOCUMENTATION:
  name: unpatched_nodes
  short_description: Internal. The reachable nodes, unless one of them runs the patched build
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
