DOCUMENTATION:
  name: peer_address
  short_description: Internal. Choose the address at which other hosts reach a host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
