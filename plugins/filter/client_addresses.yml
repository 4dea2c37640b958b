DOCUMENTATION:
  name: client_addresses
  short_description: Internal. List the IPv4 addresses at which clients can reach a host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
