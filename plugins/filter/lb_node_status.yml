DOCUMENTATION:
  name: lb_node_status
  short_description: Internal. Nodes whose release decides the load balancer's request filters
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
