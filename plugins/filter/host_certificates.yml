DOCUMENTATION:
  name: host_certificates
  short_description: The certificates that a run has read on its hosts
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
