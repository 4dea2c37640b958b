DOCUMENTATION:
  name: awx_credential_type
  short_description: A type of credential that gives jobs their secrets as variables
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
