DOCUMENTATION:
  name: awx_credential_type
  short_description: Internal. Build an AWX credential type that injects secrets as variables
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
