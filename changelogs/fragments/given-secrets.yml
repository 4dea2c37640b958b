---
minor_changes:
  - The cluster remembers replaced derived keys, and the secrets of tiers, as fingerprints in policies named ``oracle1-state-*``.
  - The last lines of a run name each account whose secret key was rotated.
  - The manual has "A key has leaked" in Emergencies, and "Offboard a user" in Credentials.
bugfixes:
  - The temporary credentials of a removed user no longer work for a new user of that name.
  - "``credentials.yml`` gave a user with a colon in its name the wrong access key."
