DOCUMENTATION:
  name: adoption
  short_description: Internal. Derive inventory variables from a running cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
