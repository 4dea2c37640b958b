DOCUMENTATION:
  name: by_family
  short_description: Internal. Group addresses and networks by IP family for nftables
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
