DOCUMENTATION:
  name: site_region
  short_description: The region of the cluster
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
