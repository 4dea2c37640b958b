DOCUMENTATION:
  name: release_rules
  short_description: Internal. Select the load balancer rules that the nodes' releases require
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
