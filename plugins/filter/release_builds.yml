DOCUMENTATION:
  name: release_builds
  short_description: Internal. Add the patched builds to the catalogue and select the release to install
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
