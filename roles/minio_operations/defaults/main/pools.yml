---
# Settings of decommission.yml and rebalance.yml.

# The pool to decommission: its position in minio_server_pools, starting at 1.
minio_topology_pool: 0

# Maximum usage of the remaining pools after a decommission, in percent.
minio_topology_fill_limit: 85

# Cancel a running decommission or rebalance instead of starting one.
minio_topology_stop: false

# Confirm that no client writes. Writes can be lost while MinIO moves objects (docs/topology.md). Reads can continue.
minio_topology_writes_stopped: false

# Move outdated copies of objects that are newer in another pool to .minio.sys/superseded on their drives. Otherwise MinIO would restore them.
minio_topology_set_aside: false
