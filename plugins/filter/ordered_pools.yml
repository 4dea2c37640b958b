DOCUMENTATION:
  name: ordered_pools
  short_description: The pools with their hosts in the order of the existing cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
