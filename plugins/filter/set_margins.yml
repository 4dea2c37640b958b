DOCUMENTATION:
  name: set_margins
  short_description: What the erasure sets of a MinIO cluster can still lose
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
