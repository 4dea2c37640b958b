DOCUMENTATION:
  name: entry_address
  short_description: Where this computer reaches the services of a host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
