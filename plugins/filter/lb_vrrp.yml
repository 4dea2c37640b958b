DOCUMENTATION:
  name: lb_vrrp
  short_description: Internal. VRRP address, peers and priority of a load balancer
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
