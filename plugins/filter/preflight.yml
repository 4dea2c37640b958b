DOCUMENTATION:
  name: preflight
  short_description: Internal. Check the hosts of a cluster against its plan
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
