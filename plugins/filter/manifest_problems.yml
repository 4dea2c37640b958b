DOCUMENTATION:
  name: manifest_problems
  short_description: Say what is wrong with a manifest, without a server
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
