---
minor_changes:
  - >-
    minio_backup - once ``backup.yml`` has run, ``site.yml`` applies the inventory's backup settings. An empty ``minio_backup_schedule``
    turns backups off. While the first node is down, the default backup host is the next one.
  - minio_prometheus - the alert ``MinioBackupMissing`` fires when backups have ended with their host.
  - verify.yml - the check ``services`` fails if the watchdog, the firewall, the backup timer or another service is missing, stopped or disabled.
  - minio_preflight - for drives or hosts that were added without a pool, prints the lines to paste, with the parity if it could change later.
bugfixes:
  - minio_preflight - recognizes the drives of a removed pool, and prints the command that wipes them. It shows each drive's free space.
  - replace_node.yml, remove_pool.yml - the scheduled backups ended without an alert when their host was replaced or removed.
  - expand.yml, remove_pool.yml - new nodes got no watchdog, and the other hosts' watchdogs kept the old list of nodes.
  - remove_pool.yml - uninstalls the services of the pool's hosts and updates the firewalls, so that no ``site.yml`` is needed afterwards.
  - rotate_credentials.yml - also rotates the secret key of the backup account.
