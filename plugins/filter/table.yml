DOCUMENTATION:
  name: table
  short_description: Internal. Load a data file that ships with the collection
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
