---
all:
  vars:
    # The benchmark clients also connect directly to the nodes.
    minio_firewall: none
  children:
    minio_server:
      hosts: {minio1: {}, minio2: {}, minio3: {}}
    minio_lb:
      hosts: {lb1: {}}
