DOCUMENTATION:
  name: host_services
  short_description: Internal. Services and ports of a host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
