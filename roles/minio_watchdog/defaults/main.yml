---
# Whether to run the watchdog. It kills a hung MinIO server, fences unreachable hosts (resets connections to them), and keeps requests away from a restarted
# server until it is ready. false uninstalls it.
minio_watchdog_enabled: true

# Whether to also fence (block connections to) a server that does not respond although its host still accepts TCP connections (docs/resilience.md).
minio_watchdog_fence: false
