DOCUMENTATION:
  name: manifest_accounts
  short_description: Internal. List the accounts in a manifest
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
