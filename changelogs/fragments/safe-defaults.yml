---
breaking_changes:
  - >-
    bucket - ``proxy`` of a replication target is off by default, also for existing targets. With it, the cluster served objects from the replica
    that it had expired or deleted. Two sites that replicate to each other, and shall read through each other, set ``proxy: true`` before the next run.
  - >-
    minio_prometheus, minio_backup - the accounts are called ``oracle1-prometheus-CLUSTER`` and ``oracle1-backup-CLUSTER``, because linked sites
    reset each other's secret keys. ``site.yml`` removes ``prometheus`` and ``oracle1-backup`` if they have this cluster's secret key. If you use your
    own Prometheus, export its token again.
minor_changes:
  - apply - a name in ``prune_keep`` that ends with ``*`` stands for all names that begin with it.
bugfixes:
  - >-
    config - a new audit target gets a queue on disk, so a restart loses no waiting entry. A new AMQP target gets ``delivery_mode`` 2 and
    ``publisher_confirms``, so a restart of RabbitMQ loses no event. Existing targets keep their settings; add ``queue_dir`` or those two to them.
