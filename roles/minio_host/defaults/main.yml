---
# This file is empty because the variables that this role uses (minio_firewall, minio_vpn, minio_packages) are shared, and defined in the role minio_cluster.
{}
