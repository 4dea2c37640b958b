DOCUMENTATION:
  name: pool_left
  short_description: Internal. Report the data that a decommission left in a pool
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
