---
bugfixes:
  - >-
    server - in a bucket with versioning, a folder whose keys are all deleted is no longer listed, unless it has more than 1,000 of them.
