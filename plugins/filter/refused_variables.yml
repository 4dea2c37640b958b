DOCUMENTATION:
  name: refused_variables
  short_description: Internal. List variables from earlier releases that no longer have an effect
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
