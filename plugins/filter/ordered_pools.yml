DOCUMENTATION:
  name: ordered_pools
  short_description: Internal. Order each pool's hosts as in the existing cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
