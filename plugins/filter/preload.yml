DOCUMENTATION:
  name: preload
  short_description: Internal. Preload plugins in Ansible's main process to speed up tasks
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
