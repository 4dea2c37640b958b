DOCUMENTATION:
  name: members_record
  short_description: The record of the members that a host keeps
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
