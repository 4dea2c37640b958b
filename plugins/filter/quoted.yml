DOCUMENTATION:
  name: quoted
  short_description: Internal. Quote text as one word of an nginx, systemd or YAML file
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
