DOCUMENTATION:
  name: awx_problems
  short_description: Internal. List reasons why a cluster cannot be set up in AWX
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
