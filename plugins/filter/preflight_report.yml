DOCUMENTATION:
  name: preflight_report
  short_description: Internal. Merge the findings of preflight into its problems and its printed plan
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
