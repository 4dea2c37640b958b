---
# Settings of stop.yml and start.yml (docs/shut_down.md).

# Hours to silence alerts about stopped nodes. start.yml ends the silence earlier.
minio_stop_hours: 24

# Seconds that start.yml waits for hosts that are still booting. It then starts the reachable nodes.
minio_start_timeout: 300
