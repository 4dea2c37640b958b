---
# Accept pools that do not survive the loss of one node (parity too low, or only two nodes).
minio_preflight_allow_node_loss_unsafe: false

# What to do with nodes below the minimum: fail, warn or ignore.
minio_preflight_resources: fail

# The minimum per node: cores, memory in GiB, and all its drives together in GB.
minio_preflight_min_cores: 2
minio_preflight_min_memory: 4
minio_preflight_min_capacity: 100

# Seconds by which the nodes' clocks may differ. The latest time decides which version of an object is the newest, so nodes
# that differ by more than the time between two writes to a key can bring back the older one. Time services keep
# milliseconds; two seconds stand clear of those and of what can be measured through a connection.
minio_preflight_clock_skew: 2

# For one run, in which a cluster that encrypts gets another key service: that this has the old key (docs/encryption.md).
minio_preflight_key_moved: false

# Advisories and data integrity faults of the release that need not be printed any more (CVE-..., GHSA-..., SN-..., DATA-...).
minio_preflight_accept_advisories: "{{ minio_release_accept_advisories | default([]) }}"
