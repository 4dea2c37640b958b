DOCUMENTATION:
  name: url
  short_description: Internal. Build the URL of a service
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
