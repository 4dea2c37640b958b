DOCUMENTATION:
  name: members_record
  short_description: Internal. Build the membership record that each host stores
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
