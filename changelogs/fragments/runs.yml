---
minor_changes:
  - release - a run shows the progress of a build or download.
  - brief callback - the summary names buckets, accounts, packages, files and units. Plays without output are hidden.
  - The tables of preflight and ``verify.yml`` are readable with Ansible's default output, too.
  - site.yml - a run without changes is faster.
  - The demo builds MinIO while it creates the hosts.
bugfixes:
  - backup.yml - works while a host is down. It needs a quorum of nodes, and ``minio_backup_host``.
  - verify.yml and the modules - an upload over a slow link no longer fails after 10 seconds.
