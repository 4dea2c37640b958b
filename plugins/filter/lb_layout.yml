DOCUMENTATION:
  name: lb_layout
  short_description: Internal. Compute a load balancer's node addresses and the upstream groups for draining
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
