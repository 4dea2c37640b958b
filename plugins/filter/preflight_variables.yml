DOCUMENTATION:
  name: preflight_variables
  short_description: Internal. Check the variables of all hosts before any host is touched
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
