DOCUMENTATION:
  name: ordered_pools
  short_description: The pools with their hosts in the order of the existing cluster
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
