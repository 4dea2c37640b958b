---
# Settings of replace_drive.yml and replace_node.yml.

# The node (inventory name) and the drive (mount point) to replace.
minio_topology_host: ""
minio_topology_drive: ""

# Whether replace_drive.yml is allowed to replace a drive that still works. The old drive is unmounted, but not wiped.
minio_topology_healthy: false
