DOCUMENTATION:
  name: manifest
  short_description: Internal. Merge the parts of a manifest into one
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
