DOCUMENTATION:
  name: members_waiting
  short_description: What waits for hosts that were not reached
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
