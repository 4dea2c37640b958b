---
security_fixes:
  - >-
    server - with several pools, a replicated delete marker no longer replaces a locked version in another pool.
bugfixes:
  - >-
    server - a deleted key whose data is still in its tier is no longer listed or pushed as a delete marker. It still keeps its bucket from
    being deleted until the tier responds.
  - >-
    server - a batch expiry keeps a key whose delete marker was removed while the job ran. Batch jobs and lifecycle rules no longer take a
    version whose delete awaits replication for a delete marker, or for one of the versions to keep.
  - >-
    server - while a pool is offline, a legal hold, retention or tag no longer goes to an older version, and a failed delete no longer uncovers
    an older copy. Both get 503. A delete marker needs only the pool of the current version, and also hides a version in the offline pool.
  - >-
    server - if a key is in two pools, conditions on a new multipart upload see the current object, noncurrent versions go to their tier and
    stay readable, and an overwrite repairs a copy without a quorum.
  - >-
    server - rejected keys of a tier no longer replace the working ones, two changes of tiers at once both count, and the check of a new tier
    blocks no other request.
  - >-
    server - RestoreObject can be repeated after its node has stopped. It got 409 for good.
  - >-
    server - a transition after 0 days is returned with its days, a lifecycle filter with many tags costs no more than another, and the event
    of an encrypted form upload has the ETag of the response.
  - >-
    server - the decommission of the last pool in service gets 400, and two decommissions cannot begin at once. The stop of a rebalance that
    never ran no longer panics.
breaking_changes:
  - >-
    server - the scanner applies ``DelMarkerExpiration`` also if it is a bucket's only rule. It removes all versions of deleted keys, so check
    such rules before you update.
  - >-
    server - an expiry that adds a delete marker sends ``s3:ObjectRemoved:DeleteMarkerCreated`` instead of ``s3:ObjectRemoved:Delete``. Subscribe
    to ``s3:ObjectRemoved:*`` to get both.
