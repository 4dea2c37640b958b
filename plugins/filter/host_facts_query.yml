DOCUMENTATION:
  name: host_facts_query
  short_description: Internal. Host names to resolve, and preflight facts to reuse
  description: Internal. For the roles of this collection, not for your playbooks.
  version_added: 1.2.0
