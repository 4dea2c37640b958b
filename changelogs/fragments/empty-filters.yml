---
bugfixes:
  - bucket - a policy that names another bucket, or an empty ``Principal``, is rejected before the bucket is created.
  - bucket - the run names each Deny statement that a new ``access`` or ``policy`` removes.
