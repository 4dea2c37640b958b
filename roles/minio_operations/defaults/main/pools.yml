---
# How decommission.yml and rebalance.yml move objects.

# The pool to take out of service: its place in minio_server_pools, from 1.
minio_topology_pool: 0

# Percent to which the remaining pools may be filled by a decommission.
minio_topology_fill_limit: 85

# End a decommission or rebalance that runs, instead of starting one.
minio_topology_stop: false

# What the server moves while clients write may be lost (docs/topology.md). Say here that none does; those that read may continue.
minio_topology_writes_stopped: false

# Whether copies that another pool has superseded are set aside on their drives, below .minio.sys/superseded. The server would bring them back.
minio_topology_set_aside: false
