---
bugfixes:
  - server - a bucket's content is removed only with a record of its deletion. The patches of 1.2.0 erased a bucket that
    most drives lacked, for example after hosts had started from old snapshots.
  - server - a heal sets aside what it cannot explain, logs it, and keeps it for seven days. The data is put back when the
    current disks return, and deleted versions stay deleted.
  - server - a stray directory on a drive no longer fails ListBuckets while another node is down.
  - server - a listing no longer takes a drive whose walk has failed for an empty drive.
