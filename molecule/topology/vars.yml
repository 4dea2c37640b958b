---
minio_tls_source: private_ca
# Encrypt all objects, so that the tests also prove that data stays decryptable after a drive or host is replaced.
minio_server_encryption: all
