DOCUMENTATION:
  name: pool_room
  short_description: Whether the other pools have space for what a pool holds
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
