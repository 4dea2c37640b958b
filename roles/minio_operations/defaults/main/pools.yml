---
# Settings of decommission.yml and rebalance.yml.

# The pool to decommission: its position in minio_server_pools, starting at 1.
minio_topology_pool: 0

# Maximum usage of the remaining pools after a decommission, in percent.
minio_topology_fill_limit: 85

# Cancel a running decommission or rebalance instead of starting one.
minio_topology_stop: false

# Set to true to confirm that all clients have stopped writing. Writes can be lost while MinIO moves objects between pools
# (docs/topology.md). Reads can continue.
minio_topology_writes_stopped: false

# Whether to move an object's outdated copy out of the way (to .minio.sys/superseded on its drive) if another pool has a newer copy. Otherwise a decommission or
# rebalance would bring the outdated copy back.
minio_topology_set_aside: false
