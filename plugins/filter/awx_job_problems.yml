DOCUMENTATION:
  name: awx_job_problems
  short_description: Why jobs in AWX would fail, or reach another cluster
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
