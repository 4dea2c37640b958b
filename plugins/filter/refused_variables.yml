DOCUMENTATION:
  name: refused_variables
  short_description: Variables of an earlier release that have no effect
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
