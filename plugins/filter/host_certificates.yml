DOCUMENTATION:
  name: host_certificates
  short_description: Internal. Collect the certificates that this run read from its hosts
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
