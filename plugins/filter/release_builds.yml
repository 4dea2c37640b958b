DOCUMENTATION:
  name: release_builds
  short_description: Add the builds with corrections to the catalogue, and choose the one to install
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
