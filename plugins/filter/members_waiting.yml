DOCUMENTATION:
  name: members_waiting
  short_description: Internal. List the changes that are postponed because hosts are unreachable
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
