---
# Settings of decommission.yml and rebalance.yml.

# The pool to decommission: its position in minio_server_pools, starting at 1.
minio_topology_pool: 0

# Maximum usage of the remaining pools after a decommission, in percent.
minio_topology_fill_limit: 85

# Cancel a running decommission or rebalance instead of starting one. expand.yml and remove_pool.yml then go on.
minio_topology_stop: false

# Cancel the pool's decommission, and let the pool accept new objects again. Moved objects stay where they are.
minio_topology_recommission: false

# Confirms that all clients have stopped writing, and gives up the open uploads of a decommissioned pool. Other builds of MinIO than
# the default need it to move objects (docs/other_builds.md).
minio_topology_writes_stopped: false

# If two pools have a copy of an object, a decommission or rebalance can overwrite the newer copy
# with the older one. `true` first moves such older copies to .minio.sys/superseded on their drives.
# `false` makes the playbook fail if it finds any.
minio_topology_set_aside: false
