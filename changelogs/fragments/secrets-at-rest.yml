---
security_fixes:
  - >-
    server - with a key, the definitions of batch jobs are encrypted, and so are the accounts, settings and tiers from before the key.
bugfixes:
  - server - a bucket keeps its other settings if the key of its replication targets is lost.
  - console - anonymous access shows "custom" for ``public-objects`` and for other rules that it called "none" or "readonly" although they allow more.
  - console - in Rewind, *Share*, *Preview* and *Download* in an object's panel use the version of that time (DATA-150).
