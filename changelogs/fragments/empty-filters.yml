---
breaking_changes:
  - >-
    The server rejects a batch expiry with an empty filter, such as ``tags: []``, also from ``mc batch start``. It deleted every object.
    Give the filter a value, or remove it.
bugfixes:
  - bucket - a policy that names another bucket, or an empty ``Principal``, is rejected before the bucket is created.
  - bucket - the run names each Deny statement that a new ``access`` or ``policy`` removes.
