DOCUMENTATION:
  name: change_table
  short_description: Internal. Merge the nodes' entries of the change log into one table
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 2.0.0
