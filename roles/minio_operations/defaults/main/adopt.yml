---
# Settings of adopt.yml, which writes an inventory for an existing cluster (docs/migrate.md).

# The S3 endpoint of the existing cluster, and its CA certificate file if it uses a private CA.
minio_adopt_endpoint: ""
minio_adopt_ca_file: ""

# Addresses of the new hosts. move.yml needs one for each old server.
minio_adopt_hosts: []
# The folder into which adopt.yml writes the new inventory.
minio_adopt_into: ""
