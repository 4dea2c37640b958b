DOCUMENTATION:
  name: pool_room
  short_description: Internal. Check that the other pools have space for a pool's data
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
