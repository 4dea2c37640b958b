---
minio_tls_source: private_ca
# The older release of test_40_rolling.py would otherwise be downloaded.
minio_release_source: build
