DOCUMENTATION:
  name: wireguard
  short_description: The configuration of WireGuard for a host of a cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
