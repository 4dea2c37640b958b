DOCUMENTATION:
  name: wireguard
  short_description: Internal. Build the WireGuard configuration for a host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
