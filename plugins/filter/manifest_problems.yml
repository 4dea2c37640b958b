DOCUMENTATION:
  name: manifest_problems
  short_description: Internal. Validate a manifest without contacting a server
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
