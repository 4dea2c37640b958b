DOCUMENTATION:
  name: members
  short_description: Internal. Determine which hosts are down, leaving the cluster or renamed
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
