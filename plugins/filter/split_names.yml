DOCUMENTATION:
  name: split_names
  short_description: Internal. Split strings into names at commas and whitespace
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
