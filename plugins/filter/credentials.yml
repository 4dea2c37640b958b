DOCUMENTATION:
  name: credentials
  short_description: Internal. Select the credentials that credentials.yml shows
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 3.0.0
