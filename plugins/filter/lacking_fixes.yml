DOCUMENTATION:
  name: lacking_fixes
  short_description: Internal. Warnings about the fixes that the running and the chosen build lack
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 3.0.0
