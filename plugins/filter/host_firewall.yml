DOCUMENTATION:
  name: host_firewall
  short_description: Internal. Allow rules of a host's nftables firewall
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
