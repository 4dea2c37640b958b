---
# What stop.yml and start.yml are told (docs/shut_down.md).

# Hours for which alerts about stopped nodes are silent, if nobody starts these before.
minio_stop_hours: 24

# Seconds that start.yml waits for hosts that are still booting. Then it starts the others.
minio_start_timeout: 300
