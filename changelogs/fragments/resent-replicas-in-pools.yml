---
bugfixes:
  - >-
    server - a legal hold or retention that arrives with a replica's data counts also if that data goes to another pool than the stored
    version. Reads missed it, and a decommission could drop it.
  - >-
    server - an encrypted replica that arrives again in another pool shows its new tags, and no longer fails a decommission.
