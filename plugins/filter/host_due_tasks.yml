DOCUMENTATION:
  name: host_due_tasks
  short_description: Internal. Task files of minio_host that have work to do
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
