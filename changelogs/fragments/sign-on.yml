---
major_changes:
  - People sign on with the accounts of your company, from a directory (LDAP) or a provider of OpenID Connect, and have the policies of their groups.
    The playbook ``configure.yml`` restarts the nodes one after the other for this, and for other settings that they read only when they start.
minor_changes:
  - With LDAP, the users of the manifest become access keys of the root user, so that your applications keep their keys.
  - Mistakes in the addresses and filters of a directory or a provider are told before anything is sent.
