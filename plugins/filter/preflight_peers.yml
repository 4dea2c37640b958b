DOCUMENTATION:
  name: preflight_peers
  short_description: Internal. List the node addresses and ports that every host must reach
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
