DOCUMENTATION:
  name: bcrypt
  short_description: The bcrypt hash of a password, the same on every controller
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
