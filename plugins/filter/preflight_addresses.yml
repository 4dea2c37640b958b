DOCUMENTATION:
  name: preflight_addresses
  short_description: Internal. Validate the hosts' network addresses
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
