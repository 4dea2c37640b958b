---
security_fixes:
  - >-
    server - an access key or a session of ``AssumeRole`` can no longer create access keys without ``admin:CreateServiceAccount`` (ORACLE1-2027-030).
  - >-
    server - with LDAP, a built-in user from before the switch can no longer sign requests (ORACLE1-2027-031).
breaking_changes:
  - >-
    server - grant ``admin:CreateServiceAccount`` to a user whose access keys or sessions create further keys.
