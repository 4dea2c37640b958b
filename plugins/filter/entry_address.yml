DOCUMENTATION:
  name: entry_address
  short_description: Internal. Choose the address at which the controller reaches a host's services
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
