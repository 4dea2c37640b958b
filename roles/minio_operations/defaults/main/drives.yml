---
# Settings of replace_drive.yml and replace_node.yml.

# The node (inventory name) and the drive (mount point) to replace.
minio_topology_host: ""
minio_topology_drive: ""

# Allow replacing a healthy drive. The old drive is unmounted, but not wiped.
minio_topology_healthy: false
