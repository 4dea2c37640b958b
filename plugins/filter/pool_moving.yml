DOCUMENTATION:
  name: pool_moving
  short_description: Internal. Report the objects that a decommission or rebalance would damage
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
