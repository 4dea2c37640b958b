---
major_changes:
  - >-
    The patched server rejects operations and protections that it lacks with 501. Upstream runs some of them as a plain PUT or DELETE:
    RenameObject and UpdateObjectEncryption overwrite the object, and DeletePublicAccessBlock deletes an empty bucket.
minor_changes:
  - >-
    The patched server verifies checksums of every algorithm, computes those of copied parts, answers a repeated CompleteMultipartUpload, lists
    unfinished uploads by prefix, and honours conditions in DeleteObjects. It accepts GetCallerIdentity and storage classes such as ``STANDARD_IA``.
  - >-
    Small objects are faster. The patched server stores them inline unless ``minio_server_inline_objects`` is ``false``; other servers keep them in
    files of their own unless it is ``true``.
bugfixes:
  - Uploads slower than 35 kB/s no longer fail on a cluster with the patched server.
  - A folder marker in a bucket with default retention can be written again, which pyarrow does for each file.
  - The patched server rejects a new policy with a misspelt key, such as ``Conditions``, instead of dropping the key.
  - With a node down, a 503 for one key no longer makes the load balancer fail all other requests for a second.
