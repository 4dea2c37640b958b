DOCUMENTATION:
  name: literal
  short_description: Write a value as YAML that Ansible never runs as a template
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
