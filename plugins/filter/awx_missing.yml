DOCUMENTATION:
  name: awx_missing
  short_description: Internal. Objects that awx.yml refers to and that AWX does not have yet
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
