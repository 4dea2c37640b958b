DOCUMENTATION:
  name: upgrades
  short_description: The releases to which a cluster can change
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
