DOCUMENTATION:
  name: lb_layout
  short_description: Addresses of the nodes and groups without drained ones, for a balancer
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
