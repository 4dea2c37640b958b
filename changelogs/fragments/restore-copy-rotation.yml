---
bugfixes:
  - MinIO patches - deleting an object's versions in the console no longer deletes other objects whose keys begin with its name.
  - >-
    MinIO patches - RestoreObject keeps a version's size, ETag, checksum, tags, locks and order, no longer undoes a concurrent
    overwrite or delete, and works with several pools.
  - >-
    MinIO patches - a copy no longer shares the tier object or the restore status of its source. A copy onto the same key stays
    readable if it changes compression or the SSE-C key.
  - MinIO patches - batch key rotation keeps tags and the order of versions, and applies the job's KMS context.
  - >-
    MinIO patches - a heal no longer deletes a shard that a tiered version shares with its copy, and no longer skips versions
    on a busy host.
