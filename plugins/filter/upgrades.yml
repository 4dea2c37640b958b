DOCUMENTATION:
  name: upgrades
  short_description: Internal. List the releases that a cluster can upgrade to
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
