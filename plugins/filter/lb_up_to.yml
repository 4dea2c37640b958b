DOCUMENTATION:
  name: lb_up_to
  short_description: Internal. Build an nginx regular expression that matches integers up to a limit
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
