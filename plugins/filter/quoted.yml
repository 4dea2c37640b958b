DOCUMENTATION:
  name: quoted
  short_description: Quote text as one word of an nginx, systemd or YAML file
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
