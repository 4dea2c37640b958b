DOCUMENTATION:
  name: host_addresses
  short_description: The addresses from which hosts connect to each other
  description: For the roles of this collection. It may change with every release.
  version_added: 1.1.0
