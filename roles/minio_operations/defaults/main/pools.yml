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

# Confirms that no client writes any more, so that a decommission gives up the open multipart uploads of its pool.
minio_topology_writes_stopped: false
