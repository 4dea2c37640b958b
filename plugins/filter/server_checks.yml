DOCUMENTATION:
  name: server_checks
  short_description: Internal. The checks for one step of a rolling restart
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
