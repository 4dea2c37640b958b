DOCUMENTATION:
  name: integrity_faults
  short_description: Internal. List the open data integrity bugs of a server release
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
