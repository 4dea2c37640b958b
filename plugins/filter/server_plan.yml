DOCUMENTATION:
  name: server_plan
  short_description: Internal. Plan the steps in which MinIO nodes are started and restarted
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
