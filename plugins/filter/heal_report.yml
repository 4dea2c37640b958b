DOCUMENTATION:
  name: heal_report
  short_description: Internal. The report of heal.yml, from its task results
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
