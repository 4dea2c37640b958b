---
# The site to which the buckets replicate, for failover.yml, rebuild.yml and failback.yml (docs/replication.md):
# its endpoint, and the access_key and secret_key of an administrator. Site replication does not need it.
minio_standby: {}
# The answer for keys that the sites serve differently: primary, standby or both. Without it, a step names these keys and stops.
minio_recovery_keep: ""
# What retrieve.yml brings back: BUCKET, BUCKET/PREFIX/, BUCKET/KEY, or / for all replicated buckets.
minio_retrieve_path: ""
# The time whose versions come back, such as 2026-01-31T13:55+01:00. Empty for now.
minio_retrieve_time: ""
# Whether the keys that did not exist at that time get a delete marker.
minio_retrieve_hide_newer: false
# Set to false to restore a time without the replicas, which may have the only copy of a removed version. Also for rewind.yml.
minio_retrieve_use_replicas: true
# Whether old versions and deleted keys come back, too. Also for recover.yml.
minio_retrieve_history: false
# For keys of which a replica has a newer version than the cluster: restore or skip. Without it, retrieve.yml lists these keys and stops.
minio_retrieve_newer: ""
# What to download in full, to find damage: on the replica with compare.yml, on the cluster with retrieve.yml. A path as above.
minio_recovery_read: ""
