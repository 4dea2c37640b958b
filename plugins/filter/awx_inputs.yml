DOCUMENTATION:
  name: awx_inputs
  short_description: What AWX knows, with what is wanted over it
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
