DOCUMENTATION:
  name: own_networks
  short_description: The networks that a host is in
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
