DOCUMENTATION:
  name: server_routing_is_current
  short_description: Internal. Whether all load balancers drain exactly the given nodes
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
