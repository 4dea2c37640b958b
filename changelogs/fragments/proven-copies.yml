---
minor_changes:
  - bucket_compare - this new module compares the versions of buckets on two servers, and on request their tags, locks and bytes.
  - bucket_rewind, rewind.yml - restore a versioned bucket or prefix to a point in time. Run ``awx.yml`` again for the job template.
bugfixes:
  - move.yml - no longer loses an overwrite that follows another write of the key within one second.
  - >-
    move.yml, move_live.yml - stop if the manifest would undo a change on the old cluster. ``minio_move_skip_checks`` overrides this.
  - move.yml - a second cutover fails while an old server runs, instead of copying nothing.
  - move.yml - ``minio_move_tasks`` may be relative to the current folder, and is checked before the copy.
  - move_live.yml - does not unlink the clusters while the new one lacks a version, tag or lock.
  - >-
    replication_resync, resync.yml - fail if objects have not arrived. With the new option ``targets``, which the playbook takes from
    the manifest, they compare both sides.
  - move_live.yml - names the keys below another object's key, which an unpatched server does not replicate, and keeps the link.
  - move.yml - checks queue directories, and key and certificate files such as those for KES, before the copy.
  - >-
    adopt.yml - renames or leaves out settings that preflight rejects, moves queue directories in environment variables to
    ``/var/lib/minio-queue``, reads ports from ``MINIO_ADDRESS`` and ``MINIO_CONSOLE_ADDRESS``, and recognises FS mode.
