---
minor_changes:
  - A host can be in several pools, so a cluster grows by a drive in each host, or by a fourth host. A pool can have its own ``set_size``.
  - benchmark.yml measures drives, network and S3, and names the bottleneck.
  - minio_lb - ``minio_lb_directives`` adds your own nginx directives.
  - minio_lb - ``minio_lb_acme_names`` gets a public certificate that renews itself, beside the private CA.
  - Your own Prometheus can monitor the cluster, with the group ``minio_exporters`` and ``minio_prometheus_export_dir``.
  - Applications keep writing during decommission.yml and rebalance.yml, if all nodes run the default build.
  - A single host with two drives or more grows to three hosts (``docs/single_host.md``).
  - adopt.yml takes over a cluster with several pools in place.
  - server - GETs need less CPU time.
bugfixes:
  - server - listings omit no object that moves between pools (DATA-85).
  - server - uploads survive a decommission, and a bulk delete adds one delete marker to a key in several pools (DATA-86).
  - The node exporter accepts ``minio_server_networks``, as the firewall does.
  - verify.yml accepts pools with different write quorums.
  - Preflight suggests only layouts that it accepts.
