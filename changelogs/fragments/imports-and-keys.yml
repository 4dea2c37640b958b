---
security_fixes:
  - >-
    server - an import of accounts makes no user with the internal name of an external login, and is refused if its caller was revoked while
    it was sent. An imported LDAP key no longer passes a Deny on ``ldap:user`` by the spelling of its DN.
  - >-
    server - a node that has missed the new owner of an access key no longer lets the former one remove or replace it.
  - >-
    server - the permission to lock a copy is no longer judged by the version ID of its source.
bugfixes:
  - >-
    server - an encrypted upload with a negative ``X-Amz-Decoded-Content-Length`` is refused, instead of being stored with any length.
  - >-
    server - an access key that a node has not loaded gets 503 instead of 403 while the drives that may hold it are offline.
