DOCUMENTATION:
  name: awx_sync_errors
  short_description: Internal. Error lines and a fix from the log of a failed AWX sync
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
