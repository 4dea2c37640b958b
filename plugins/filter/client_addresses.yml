DOCUMENTATION:
  name: client_addresses
  short_description: The IPv4 addresses at which others can reach a host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
