DOCUMENTATION:
  name: refused_variables
  short_description: Variables of an earlier release that have no effect
  description: For the roles of this collection. It may change with every release.
  version_added: 1.1.0
