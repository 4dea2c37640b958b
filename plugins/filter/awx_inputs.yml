DOCUMENTATION:
  name: awx_inputs
  short_description: Internal. Merge the desired inputs over the existing inputs in AWX
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
