DOCUMENTATION:
  name: lb_up_to
  short_description: Regular expression of all whole numbers up to one, for nginx
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
