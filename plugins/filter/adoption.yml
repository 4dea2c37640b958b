DOCUMENTATION:
  name: adoption
  short_description: What an inventory must say about a cluster that runs already
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
