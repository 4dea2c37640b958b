---
bugfixes:
  - server - a quota counts the replica of an SSE-C object with its uploaded size. A replica with the same quota as its source could miss such objects.
