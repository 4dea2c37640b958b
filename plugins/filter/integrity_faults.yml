DOCUMENTATION:
  name: integrity_faults
  short_description: Open data integrity faults of a server release
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
