---
all:
  vars:
    # Disable the firewall, because the benchmark also measures clients that bypass the load balancer and connect to the MinIO nodes.
    minio_firewall: none
  children:
    minio_server:
      hosts: {minio1: {}, minio2: {}, minio3: {}}
    minio_lb:
      hosts: {lb1: {}}
