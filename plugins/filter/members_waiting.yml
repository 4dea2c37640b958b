DOCUMENTATION:
  name: members_waiting
  short_description: What waits for hosts that were not reached
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
