DOCUMENTATION:
  name: silences
  short_description: Alerts that are silent while nodes are stopped on purpose
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
