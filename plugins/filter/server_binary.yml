DOCUMENTATION:
  name: server_binary
  short_description: Internal. The build of a release that most nodes have
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
