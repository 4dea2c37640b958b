---
breaking_changes:
  - >-
    minio_server - ``minio_server_encryption`` is ``buckets`` by default, which encrypts accounts and settings, but no object. Before, each drive held
    all secret keys. A cluster that was installed without a key must set the variable, or preflight stops: ``none`` changes nothing, and ``buckets``
    restarts all nodes together once, cannot be undone, and calls for a rotation of the secrets. ``adopt.yml`` writes ``buckets``.
    Before you change the master secret, put the key into the vault.
security_fixes:
  - >-
    server - with a key, the definitions of batch jobs are encrypted, and so are the accounts, settings and tiers from before the key.
bugfixes:
  - server - a bucket keeps its other settings if the key of its replication targets is lost.
  - console - anonymous access shows "custom" for ``public-objects`` and for other rules that it called "none" or "readonly" although they allow more.
  - console - in Rewind, *Share*, *Preview* and *Download* in an object's panel use the version of that time (DATA-150).
