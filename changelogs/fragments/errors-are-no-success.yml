---
security_fixes:
  - server - a policy with ``NotAction`` is enforced on every node, and no longer stops backups. A repeated key gets 400 (ORACLE1-2026-006).
  - server - an unreadable account or policy stops no other, and denies the affected requests. ``verify.yml`` names it (ORACLE1-2026-007).
  - server - revoking STS tokens reaches all nodes (ORACLE1-2026-008). A batch job needs permissions on its bucket (ORACLE1-2026-009).
  - server - with site replication, a user or key that is disabled while a site is down is disabled there when it returns (ORACLE1-2026-010).
  - server - built with go-jose 4.1.9 and sftp 1.13.13.
minor_changes:
  - config - a new notification target gets a ``queue_dir``, unless you set one or an empty one.
  - minio_server - ``minio_server_set_aside_days`` sets how long set-aside data stays.
  - adopt.yml names each flag of the old servers that it leaves out, such as ``--sftp``.
  - verify.yml warns of an AMQP target without ``delivery_mode=2`` or ``publisher_confirms``.
  - server - a download delays a write of its key by five seconds at most. A download of several parts can then break off.
  - server - repairs fetch no deletion records, and apply many missed deletes of versions in one write.
bugfixes:
  - heal - on an unpatched build, the repair of bucket settings reports a node that is still starting, instead of skipping it.
  - server - a repair or heal is done only if each part was checked, and an unreadable shard is rewritten (DATA-73, DATA-74).
    Run a deep ``heal.yml`` after the update.
  - server - decommission and rebalance remove an object only when each drive of the target has it.
  - server - after another build has run, a node compares all objects instead of trusting its journal (DATA-75).
  - server - the repair of a bucket is retried until a full drive has created it (DATA-87).
  - server - a node that was cut off rejects deleted and disabled users, also if another node fails before the repair (DATA-89).
    It also drops the detached policy of an LDAP user.
  - server - a listing of versions no longer skips an object if the previous page's last key is deleted, as when a client empties a bucket.
    A page of hidden entries no longer ends a listing, and listings with a delimiter other than ``/`` end (DATA-90).
    As in S3, listings omit a common prefix that does not sort after the marker.
    The modules that compare or rewind buckets avoid the skip on other builds, too, unless the versions of one key fill a page.
  - server - each new drive is healed, also if it comes seconds after another one, or if the node crashes during its format (DATA-88).
    ``replace_node.yml`` could wait in vain for a host with several drives.
  - server - locked versions, and buckets that looked empty, survive hosts that ran from old snapshots (DATA-76, DATA-77).
  - server - events in a ``queue_dir`` survive stops, crashes and power losses. No target, refused event or damaged file blocks others (DATA-78, DATA-79).
  - server - a Kafka target with ``batch_size`` no longer gets a single event again at each ``batch_commit_timeout`` (DATA-91).
  - server - ``s3cmd cp``, minio-js and exclusive writes of s3fs work with the grants. An expired key can be created with ``If-None-Match``.
  - server - ListBuckets has pages, GetObjectAttributes reports parts as they were uploaded, and a failed decryption gets 500 (DATA-80).
  - server - S3 Select keeps quoted line breaks (DATA-81).
  - server - LDAP users with a long or non-Latin DN can log in.
  - heal - an object that a drive cannot check counts as failed.
  - A grant on a folder works with pyarrow, pandas and s3fs at that folder. It also allows reading the key with the folder's name.
