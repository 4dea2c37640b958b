---
# Whether to run the watchdog. It kills a hung MinIO server, fences unreachable hosts (resets connections to them), and keeps requests away from a restarted
# server until it is ready. false uninstalls it.
minio_watchdog_enabled: true

# Whether the watchdog also blocks connections to a hung MinIO server whose host is still up. If false, it does so only for
# unreachable hosts (docs/resilience.md).
minio_watchdog_fence: false
