---
minor_changes:
  - decommission.yml - ``-e minio_topology_recommission=true`` puts a pool whose decommission was stopped back into service. The module ``pool`` has the action
    ``recommission``. The plan names the pool's hosts and drives.
  - expand.yml, decommission.yml, rebalance.yml, remove_pool.yml, replace_drive.yml, replace_node.yml - the last lines give the capacity, the free space and
    the next step.
bugfixes:
  - replace_drive.yml, replace_node.yml, verify.yml - a version that the remaining drives cannot rebuild fails the run, and is named with the command
    that brings it back. The run used to report that nothing had failed.
  - >-
    server - a node that started while its peers took no HTTP request, as after the replacement of expired certificates, could take the accounts and
    settings of an older build for lost. It then denied their requests for minutes.
  - verify.yml - fails if a node does not say whether versions or settings are lost.
  - replace_drive.yml - keeps a working drive if a node does not say whether objects need it. With a locked root user, that check always passed.
  - server - a drive without a free block takes buckets, settings and the state of the pools. So a full cluster starts with a new pool, and a full pool can be
    decommissioned or rebalanced.
  - server - a decommission continues as soon as its node has restarted, and can always be stopped. A failed decommission no longer starts again by itself.
  - expand.yml, remove_pool.yml - an interrupted run continues, also if a node has restarted meanwhile.
  - expand.yml - a stopped or failed decommission no longer blocks a new pool. ``-e minio_topology_stop=true`` stops a running move first.
  - remove_pool.yml - fails instead of changing the default parity together with the first pool. Set ``minio_server_parity`` as the error says.
  - rebalance.yml - fails while a pool is decommissioned or stopped, because the rebalance could leave no pool for new objects.
  - server - a decommission fails if it leaves objects that cannot be read. A full drive keeps the shards that a replaced drive could still complete.
