DOCUMENTATION:
  name: pool_change
  short_description: What an inventory adds to a cluster's pools, or removes from them
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
