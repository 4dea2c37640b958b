DOCUMENTATION:
  name: upgrade
  short_description: Internal. Check the upgrade of a cluster to another release
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
