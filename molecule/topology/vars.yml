---
minio_tls_source: private_ca
# With encryption, the tests also show that replaced drives and hosts get the same key.
minio_server_encryption: all
