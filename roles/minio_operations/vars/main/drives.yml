---
__minio_topology_name: "{{ minio_topology_host }}:{{ minio_topology_drive }}"
# The mount points of the node whose drives are being replaced (minio_topology_host).
__minio_topology_paths: >-
  {{ (hostvars[minio_topology_host] | default({})).minio_server_drives | default([]) | map(attribute='path') | map('regex_replace', '/$', '') | list }}
# All drives of the node minio_topology_host, as host:path.
__minio_topology_node_drives: "{{ __minio_topology_paths | map('regex_replace', '^', minio_topology_host ~ ':') | list }}"
# How many more drive failures each erasure set tolerates while minio_topology_host is offline.
__minio_topology_margins: "{{ __minio.topology | oracle1.minio.set_margins(__minio_topology_cluster.info, __minio_topology_node_drives) }}"

# The plan for replacing minio_topology_drive, with any problems that prevent the replacement.
__minio_topology_replacement: >-
  {{ __minio.operations.drive_facts[minio_topology_host].drives | selectattr('path', 'equalto', minio_topology_drive) | first
  | oracle1.minio.drive_replacement(minio_topology_host, __minio.topology, __minio_topology_cluster.info, minio_topology_healthy | bool) }}
# Temporary mount point, where an existing file system is inspected read-only before it is used as a drive.
__minio_topology_inspect_dir: /run/oracle1-minio-look
