---
# Another secret than the cluster's, for example from `openssl rand -base64 36`. Encrypt this file with another vault password, too.
minio_master_secret: CHANGE_ME_master_secret
