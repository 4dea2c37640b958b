DOCUMENTATION:
  name: mount_unit
  short_description: Internal. Get the systemd mount unit for a path
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
