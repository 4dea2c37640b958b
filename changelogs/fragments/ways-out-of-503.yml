---
minor_changes:
  - verify.yml names lost settings files, stray directories, set-aside data, and each object that cannot be repaired with its drive.
  - heal.yml resets lost settings files with ``minio_heal_reset_settings=true``.
bugfixes:
  - The default build lists and deletes keys on which the drives disagree while a node is down (DATA-55, DATA-56).
  - The default build deletes versions on full drives. It reserves 8 MiB on each drive for that (DATA-57).
  - The default build restores a settings file from one drive, instead of answering 503 for good (DATA-58).
