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

# Whether to move an outdated copy of an object to .minio.sys/superseded on its drive if another pool has a newer copy. Otherwise MinIO would bring the outdated
# copy back when it moves the pool's objects.
minio_topology_set_aside: false
