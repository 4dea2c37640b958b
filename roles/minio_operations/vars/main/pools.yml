---
# How the pools in the inventory differ from those of the running cluster.
__minio_topology_change: >-
  {{ __minio.topology | oracle1.minio.pool_change(__minio_topology_cluster.info, __minio_topology_kind, minio_topology_stop | bool) }}
# Whether decommission.yml stops a decommission.
__minio_topology_stopping: "{{ minio_topology_stop | bool or minio_topology_recommission | bool }}"
# Result of checking that the remaining pools have space for the data of the pool to decommission.
__minio_topology_room: >-
  {{ __minio_topology_cluster.info | oracle1.minio.pool_room(minio_topology_pool | int, minio_topology_fill_limit | float) }}

# The pools whose objects will move, and the pools of this node.
__minio_topology_sources: ["{{ minio_server_pools[minio_topology_pool | int - 1] }}"]
__minio_topology_shares: "{{ minio_server_pools | selectattr('hosts', 'contains', inventory_hostname) }}"
# This host's drives in a pool that is being removed. If the host leaves, these are all its drives.
__minio_topology_dropped: >-
  {{ (__minio.topology | oracle1.minio.pool_change(__minio_topology_cluster.info, 'remove')).dropped.get(inventory_hostname, [])
  if __minio_topology_cluster is defined else minio_server_drives | map(attribute='path') }}
# The data integrity faults with which a decommission or rebalance loses data, and those that are open on a node.
__minio_topology_move_faults: [DATA-7, DATA-8, DATA-15, DATA-38, DATA-43, DATA-85, DATA-86, DATA-92]
__minio_topology_unfixed: "{{ __minio_topology_move_faults | reject('in', __minio.operations.fixed_faults) }}"
__minio_topology_remains: "{{ __minio.operations.pool_contents | oracle1.minio.pool_left(__minio_topology_sources) }}"
