---
minor_changes:
  - >-
    ``rotate_credentials.yml`` neither deploys nor verifies if only the keys of users and service accounts have changed since the last ``site.yml``.
  - apply - returns ``kept_users``, the existing users that ``prune_keep`` names.
