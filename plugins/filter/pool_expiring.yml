DOCUMENTATION:
  name: pool_expiring
  short_description: Name the lifecycle rules with which a decommission can lose versions
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.3.0
