---
# The difference between the inventory's pools and the cluster's, and whether the other pools have space for a decommission.
__minio_topology_change: "{{ __minio_topology | oracle1.minio.pool_change(__minio_topology_cluster.info, __minio_topology_kind) }}"
__minio_topology_room: >-
  {{ __minio_topology_cluster.info | oracle1.minio.pool_room(minio_topology_pool | int, minio_topology_fill_limit | float) }}

# Inputs of the check that a decommission or rebalance would damage no object: the operation, the nodes whose objects move, and the content of the drives. All
# pools are read, because the check also compares their copies of the cluster's settings.
__minio_topology_motion: decommission
__minio_topology_leaving: "{{ minio_server_pools[minio_topology_pool | int - 1].hosts }}"
__minio_topology_pool_drives: "{{ (minio_server_pools | selectattr('hosts', 'contains', inventory_hostname) | first).drives }}"
__minio_topology_contents: >-
  {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['__minio_topology_content', 'content']))) }}
# IDs of the data integrity bugs that the inventory's MinIO release has fixed. Empty unless every node runs that release.
__minio_topology_fixed: "{{ __minio_release_builds.entries | oracle1.minio.fixed_faults(__minio_release, ansible_play_hosts, hostvars) }}"
__minio_topology_moving: >-
  {{ __minio_topology_contents
  | oracle1.minio.pool_moving(__minio_topology_leaving, __minio_topology_motion, minio_topology_set_aside | bool, __minio_topology_fixed) }}
__minio_topology_remains: "{{ __minio_topology_contents | oracle1.minio.pool_left(__minio_topology_leaving) }}"
