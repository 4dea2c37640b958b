---
security_fixes:
  - >-
    server - an OIDC token needs an expiry, the provider's issuer and the whole client ID. UserInfo counts only for the token's subject, and a
    key that the provider has withdrawn no longer signs logins after the next refresh.
  - >-
    server - an LDAP user no longer passes a Deny by typing its name in another case. Each node limits failed LDAP logins, and answers further
    guesses with 429 (CVE-2026-33419).
  - >-
    server - with LDAP or Keycloak, the hourly check also ends the sessions of people who have left. LDAP sessions lose the groups that their
    person has left, and that refresh no longer restores a removed key.
  - >-
    server - a Deny, and the policy of an access key, bind the requests that list or remove the user's other keys and tokens. Only root imports
    keys of root.
  - >-
    server - an access key's policy without ``Version`` is enforced, and the policy ``null`` no longer lifts a restriction.
  - >-
    server - a request that began before a revocation no longer makes credentials. A node that has missed a change no longer replaces an access
    key, or keeps an old state of its user. A starting node serves no user's metrics before it has loaded the groups.
  - >-
    server - an admin request that changes policies or settings gets 403 if its caller loses the secret key or the permission before the body
    arrives. Concurrent sessions of one user with different groups no longer get each other's policies.
  - >-
    server - a copy no longer reveals tags, and a listing no longer a retention or legal hold, to users who may not read them.
  - >-
    server - forms and archives refuse an encryption that they would not apply. A signing key works only for requests of its own day.
  - >-
    server - an import of bucket metadata no longer excludes prefixes of a locked bucket from versioning.
bugfixes:
  - >-
    server - a late notice of a deletion no longer removes a new account of the same name.
  - >-
    server - a node that has missed the new access key of an LDAP or OIDC user loads it.
  - >-
    server - an import of accounts enables the groups that were enabled at the export.
  - >-
    server - GetObjectAttributes answers 404 for a missing key if the user may list the bucket.
breaking_changes:
  - >-
    server - OIDC tokens whose ``iss`` differs from the ``issuer`` of the discovery document are refused. Before you update, give the provider
    one fixed public address, such as ``hostname`` in Keycloak.
  - >-
    server - ``${ldap:username}`` has the spelling that the directory stores. Move folders that were named by another spelling.
  - >-
    server - a copy that takes tags to another key needs ``s3:GetObjectTagging`` on its source. The manifest's access levels have it. Add it to
    your own policies, or copy with the tagging directive ``REPLACE``.
  - >-
    server - a Deny of ``s3:PutObjectTagging`` in an IAM policy also refuses uploads with tags. A Deny of ``*`` on ``sts:DurationSeconds`` also
    binds AssumeRole, the console, and LDAP, certificate and plugin logins. Narrow such statements if you did not mean that.
  - >-
    server - removing a member or a group needs ``admin:RemoveUserFromGroup``. A Deny of one permission that attaches policies refuses all ways
    to attach them. Check the policies of your administrators.
  - >-
    server - an access key with its own policy needs ``admin:ListServiceAccounts`` or ``admin:RemoveServiceAccount`` in it to list or remove
    its user's other keys.
