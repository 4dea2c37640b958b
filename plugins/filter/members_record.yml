DOCUMENTATION:
  name: members_record
  short_description: The record of the members that a host keeps
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
