---
# Settings of move.yml and move_live.yml, which move an existing cluster's data to new hosts (docs/migrate.md).

# The old host and directories from which move.yml copies this node's data. adopt.yml sets this
# variable for each node.
minio_move_from: {}

# Whether to cut over: stop the old cluster and start the new one. If false, move.yml only copies data.
minio_move_switch: false

# Your own task file for the cutover. It runs twice: to pause client traffic (minio_move_step is `pause`), and again when the new cluster
# is online (`resume`), or when a failed cutover has started the old servers again (`rollback`).
minio_move_tasks: ""

# The URL at which the new hosts reach the old cluster in move_live.yml. It must keep pointing to
# the old cluster after clients have switched to the new one.
minio_move_old_endpoint: ""
# Whether move_live.yml replicates without TLS. Objects and the secret keys of users then cross the network in plain text.
minio_move_plain_text: false
# Whether move_live.yml ends the site replication between the two clusters.
minio_move_unlink: false

# Checks that a migration skips: `manifest` (it matches the old cluster), `objects` (the new cluster has all of them), `room` (they fit),
# `nested_keys` (the old cluster has no key below another object's key).
minio_move_skip_checks: []
