DOCUMENTATION:
  name: new_drives
  short_description: Internal. List a node's drives that belong to new pools
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
