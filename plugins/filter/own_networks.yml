DOCUMENTATION:
  name: own_networks
  short_description: Internal. List the networks that a host is attached to
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
