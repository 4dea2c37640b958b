---
# The site to which the buckets replicate, for failover.yml, rebuild.yml and failback.yml (docs/replication.md):
# its endpoint, and the access_key and secret_key of an administrator. Site replication does not need it.
minio_standby: {}
# The answer for keys that the sites serve differently: primary, standby or both. Without it, a step names these keys and stops.
minio_recovery_keep: ""
# What retrieve.yml brings back from the replica: BUCKET, BUCKET/PREFIX/, BUCKET/KEY, or / for all replicated buckets.
minio_retrieve_path: ""
# What to download in full, to find damage: on the replica with compare.yml, on the cluster with retrieve.yml. A path as above.
minio_recovery_read: ""
