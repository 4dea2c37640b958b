DOCUMENTATION:
  name: awx_job_problems
  short_description: Why jobs in AWX would fail, or reach another cluster
  description: For the roles of this collection. It may change with every release.
  version_added: 1.2.0
