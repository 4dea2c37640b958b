DOCUMENTATION:
  name: awx_job_problems
  short_description: Internal. List reasons why AWX jobs would fail or target another cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
