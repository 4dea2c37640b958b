---
minor_changes:
  - apply - a name in ``prune_keep`` that ends with ``*`` stands for all names that begin with it.
bugfixes:
  - >-
    config - a new audit target gets a queue on disk, so a restart loses no waiting entry. A new AMQP target gets ``delivery_mode`` 2 and
    ``publisher_confirms``, so a restart of RabbitMQ loses no event. Existing targets keep their settings; add ``queue_dir`` or those two to them.
