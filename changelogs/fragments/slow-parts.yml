---
minor_changes:
  - >-
    minio_prometheus - the alert ``MinioSlowerThanPeers`` names a drive or host that is much slower than its peers. It needs the new scrape job
    ``minio-drive-latency``, so export the files again if you use your own Prometheus.
  - verify.yml, benchmark.yml - warn of such a drive or host. The new check ``speed`` never fails.
  - stop.yml - with ``--limit``, the host gives up the VIP until ``start.yml``, if another load balancer can take it.
  - docs - ``emergencies.md`` has the commands for dead or slow hardware, a full or lost cluster, a deleted file and a lost vault.
bugfixes:
  - docs - the steps for a full cluster freed no space in buckets with versioning.
  - docs - ``rewind.yml``, ``retrieve.yml``, ``compare.yml`` and ``failover.yml`` do work while a host is down.
