---
# Accept pools that do not survive the loss of one node (parity too low, or only two nodes).
minio_preflight_allow_node_loss_unsafe: false

# What to do if a node is below the minimum resources: fail, warn or ignore.
minio_preflight_resources: fail

# Minimum resources per node: CPU cores, memory in GiB, and total drive capacity in GB.
minio_preflight_min_cores: 2
minio_preflight_min_memory: 4
minio_preflight_min_capacity: 100

# Maximum clock skew between nodes, in seconds. MinIO orders object versions by timestamp, so a skew larger than the time between
# two writes to a key can make the older write win. NTP keeps the skew at milliseconds; 2 s leaves room for measurement error.
minio_preflight_clock_skew: 2

# Set for one run, to confirm that a new KMS has the old key, or that no object needs a previous key that goes (docs/encryption.md).
minio_preflight_key_moved: false

# Set to rebuild a cluster whose master secret begins or ends with a line break or another invisible character (docs/credentials.md).
minio_preflight_keep_master_secret: false

# IDs of security advisories and data integrity faults to hide from preflight's output (CVE-..., GHSA-..., SN-..., DATA-...).
minio_preflight_accept_advisories: []
