DOCUMENTATION:
  name: vpn_hosts
  short_description: Addresses and endpoints of the hosts of a VPN
  description: For the roles of this collection. It may change with every release.
  version_added: 1.1.0
