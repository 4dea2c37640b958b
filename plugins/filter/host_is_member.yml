DOCUMENTATION:
  name: host_is_member
  short_description: Internal. Whether a machine belongs to the cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
