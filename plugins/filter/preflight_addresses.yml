DOCUMENTATION:
  name: preflight_addresses
  short_description: Check what the hosts' facts say about their addresses
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
