DOCUMENTATION:
  name: tls_status
  short_description: Internal. Whether the certificate of a host is up to date
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
