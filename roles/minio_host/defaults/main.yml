---
# This role has no variables of its own. It uses minio_firewall, minio_vpn and minio_packages of the role minio_cluster.
{}
