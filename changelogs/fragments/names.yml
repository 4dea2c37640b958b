---
security_fixes:
  - >-
    server - a copy, a batch job or a listing's continuation token no longer reaches the server's own files. Rotate the keys of tiers if
    untrusted users had ``readwrite``.
  - >-
    server - an account works only under its own name. An old secret worked on as ``app/``, and a new access key could replace another account.
  - >-
    server - an upload ID no longer reaches the uploads of other keys, and a replication rule no longer takes the target of another bucket.
  - >-
    server - an OIDC provider can no longer sign tokens for the role of another provider.
  - >-
    server - keys with ``..`` in forms, archives and bulk deletes are refused. So are keys that end in ``__XLDIR__``, and version IDs in another
    spelling.
  - >-
    server - the usage by prefix no longer shows the folders of another bucket.
bugfixes:
  - >-
    server - keys that contain ``__XLDIR__/`` are listed.
breaking_changes:
  - >-
    server - an account signs only under its stored name, and new names cannot have a leading, trailing or doubled slash. The modules drop
    such slashes, so before you update, make the clients of a manifest's ``/app`` sign as ``app``. Replace an access key that has a segment
    ``.`` or ``..``, because it stops working.
