DOCUMENTATION:
  name: site_region
  short_description: Internal. The region of the cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
