DOCUMENTATION:
  name: tls_names
  short_description: Internal. Subject alternative names for the certificate of a host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
