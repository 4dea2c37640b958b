---
security_fixes:
  - >-
    bucket, apply - a bucket is created together with its policy, versioning, default retention and encryption, also on linked sites.
    An upload could arrive before them, and stayed unprotected (DATA-181).
  - server - a linked site that starts asks the other sites for revocations before it serves accounts, for four seconds at most.
minor_changes:
  - server - GET and HEAD check the permissions for retention and legal holds only if the object has them.
bugfixes:
  - server - a batch job that resumes after a restart lists all keys again. It skipped unfinished keys, and reported success (DATA-180).
  - server - STS tokens survive the restart of a linked site.
