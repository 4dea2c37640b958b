---
bugfixes:
  - >-
    server - Spark's check for a folder finds current keys below a file of the same name, and beside a deleted ``_SUCCESS``.
  - >-
    server - a listing gets 503 instead of omitting keys if most drives of a set lack file descriptors or memory, or cannot read a key or folder.
  - >-
    server - a damaged ``xl.meta`` no longer hides the keys below its key, and one damaged copy no longer hides an unfinished upload.
