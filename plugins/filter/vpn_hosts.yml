DOCUMENTATION:
  name: vpn_hosts
  short_description: Internal. Addresses and endpoints of the hosts of a VPN
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
