---
security_fixes:
  - >-
    apply - with LDAP, ``${aws:username}`` in a user's policy stood for the root user, so all users shared one folder. It is now replaced by
    the user's name, and a condition on the user's name is rejected.
  - >-
    SSO guide - the recipes for Active Directory and Keycloak now remove the access keys of disabled and deleted people. The Keycloak recipe
    uses client roles, because the name of a subgroup could grant any policy. Compare your settings with the guide.
bugfixes:
  - >-
    apply - LDAP is not switched on while a user would lose permissions or be locked out, for example by a name that is too long for an access
    key. With LDAP, a user keeps the permission to replicate, and prune keeps the user's policies.
  - >-
    apply - ``vendor: keycloak`` is rejected where the server would delete users that own service accounts, or crash because another provider
    has no vendor.
  - >-
    apply, manifest_info, policy_attachment - distinguished names are compared without case, and may have escaped commas and plus signs. Prune
    detached policies that the manifest held, failed, or missed attachments.
  - apply - an LDAP user or group outside of the search bases is rejected before anything is written.
