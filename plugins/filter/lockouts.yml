DOCUMENTATION:
  name: lockouts
  short_description: Internal. Deny statements of bucket policies that will bind accounts
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 2.0.0
