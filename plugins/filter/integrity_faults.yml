DOCUMENTATION:
  name: integrity_faults
  short_description: Open data integrity faults of a server release
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
