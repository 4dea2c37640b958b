DOCUMENTATION:
  name: silences
  short_description: Internal. Build the alert silences for planned node downtime
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.1.0
