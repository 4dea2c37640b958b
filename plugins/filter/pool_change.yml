DOCUMENTATION:
  name: pool_change
  short_description: Internal. Determine which pools the inventory adds or removes
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
