DOCUMENTATION:
  name: set_margins
  short_description: Internal. Compute how many more drives each erasure set can lose
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
