DOCUMENTATION:
  name: fixed_faults
  short_description: Internal. Integrity faults that are fixed on every running node
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
