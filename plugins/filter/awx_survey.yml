DOCUMENTATION:
  name: awx_survey
  short_description: Questions of a job template as AWX takes them
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.0.0
