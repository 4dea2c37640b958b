DOCUMENTATION:
  name: same_mount
  short_description: Internal. Whether mount tables have the same device at a path
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
