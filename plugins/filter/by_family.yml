DOCUMENTATION:
  name: by_family
  short_description: Addresses and networks as nftables takes them
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
