DOCUMENTATION:
  name: members
  short_description: Which hosts are down, leave the cluster or are renamed
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
