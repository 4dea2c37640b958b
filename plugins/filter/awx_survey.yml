DOCUMENTATION:
  name: awx_survey
  short_description: Internal. Build the survey spec of an AWX job template
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
