DOCUMENTATION:
  name: pool_room
  short_description: Internal. Describe the pools' free space, or check that it suffices for a pool's data
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
