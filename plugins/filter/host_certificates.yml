DOCUMENTATION:
  name: host_certificates
  short_description: The certificates that a run has read on its hosts
  description: For the roles of this collection. It may change with every release.
  version_added: 1.1.0
