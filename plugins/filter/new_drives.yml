DOCUMENTATION:
  name: new_drives
  short_description: Internal. List a node's drives that belong to new pools
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
  deprecated:
    removed_in: 2.0.0
    why: The roles of this collection no longer use it.
    alternative: Use the role C(minio_server).
