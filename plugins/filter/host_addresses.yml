DOCUMENTATION:
  name: host_addresses
  short_description: Internal. List the source addresses that hosts use to connect to each other
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
