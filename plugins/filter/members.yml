DOCUMENTATION:
  name: members
  short_description: Which hosts are down, leave the cluster or are renamed
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
