---
minor_changes:
  - compare.yml - lists every key that differs, in a file if they are more than 50.
  - compare.yml - needs less CPU on the servers, because a listing with metadata verifies its signature only once.
bugfixes:
  - compare.yml - counts no failed download as a read. Its repair of an undo also buried a lost version of a key that it had not named.
  - >-
    The sample backup site keeps the three newest old versions of each key, as the sample cluster does. Add ``noncurrent_expire_newer_versions: 3``
    to your copy of its rule, and run ``resync.yml``. ``compare.yml`` names versions that the cluster keeps and that have expired on a replica.
  - replication_resync - fails if the target cannot decrypt its sample, and warns of SSE-C and archived versions that it could not read.
