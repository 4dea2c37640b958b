---
bugfixes:
  - >-
    server - a slow download no longer holds up an overwrite, a delete or a bulk delete of its key, so one anonymous reader cannot prevent a
    takedown. The download still gets its version to the last byte, also if other nodes restart meanwhile.
  - >-
    server - slow downloads in all request slots of a node no longer keep out writes and listings.
  - >-
    server - a long copy no longer fails if its source is overwritten.
minor_changes:
  - >-
    server - uploads of 64 KiB to 1 MiB reuse their buffers, and need less CPU time.
