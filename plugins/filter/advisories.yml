DOCUMENTATION:
  name: advisories
  short_description: Internal. Open security advisories of a release
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
