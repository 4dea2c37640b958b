DOCUMENTATION:
  name: literal
  short_description: Internal. Write a value as YAML that Ansible never runs as a template
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
