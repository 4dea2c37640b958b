DOCUMENTATION:
  name: mount_unit
  short_description: The systemd unit that mounts a path
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
