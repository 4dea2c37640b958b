DOCUMENTATION:
  name: healer_files
  short_description: Internal. Files of the service minio-healer, for the module host
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
