---
breaking_changes:
  - >-
    server - a batch job that pushes needs ``s3:ListBucket`` for its prefixes. Grant it to the account that starts the job.
security_fixes:
  - >-
    server - a delete with a header of replication needs ``s3:ReplicateDelete``, and policy conditions see the type and key of a batch key rotation.
bugfixes:
  - >-
    server - where version deletes are replicated, deleting a version no longer destroys the data of a copy onto the same key, or of its source.
    Such versions are listed, but unreadable. Copy them back from the replica.
  - >-
    server - a batch expiry with the prefix ``a/b`` no longer deletes the folder object ``a/``. With ``retainVersions``, it keeps a version
    that has become current since the job listed it.
  - >-
    server - many failing objects in a batch key rotation can no longer end the node.
