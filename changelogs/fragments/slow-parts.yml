---
minor_changes:
  - >-
    minio_prometheus - the alert ``MinioSlowerThanPeers`` names a drive or host that is much slower than its peers. It needs the new scrape job
    ``minio-drive-latency``, so export the files again if you use your own Prometheus.
  - verify.yml, benchmark.yml - warn of such a drive or host. The new check ``speed`` never fails.
  - stop.yml - with ``--limit``, the host gives up the VIP until ``start.yml``, if another load balancer can take it.
  - docs - ``emergencies.md`` has the commands for dead or slow hardware, a full or lost cluster, a deleted file and a lost vault.
  - verify.yml - a check that passes with a warning has the status ``WARN`` in the table.
bugfixes:
  - verify.yml - no longer waits two minutes for repairs while a drive is dead.
  - rewind.yml - warns if nothing is restored because the keys did not exist at that time.
  - ansible.cfg - a playbook no longer waits for good if a host freezes while its SSH connection is open.
  - docs - the steps for a full cluster freed no space in buckets with versioning.
  - docs - ``rewind.yml``, ``retrieve.yml``, ``compare.yml`` and ``failover.yml`` do work while a host is down.
