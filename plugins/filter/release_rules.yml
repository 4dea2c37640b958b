DOCUMENTATION:
  name: release_rules
  short_description: The load balancer's rules that the nodes' releases need
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
