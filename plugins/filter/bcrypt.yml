DOCUMENTATION:
  name: bcrypt
  short_description: Internal. Compute a deterministic bcrypt hash of a password
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
