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

# If two pools have a copy of an object, a decommission or rebalance can overwrite the newer copy
# with the older one. `true` first moves such older copies to .minio.sys/superseded on their drives.
# `false` makes the playbook fail if it finds any.
minio_topology_set_aside: false
