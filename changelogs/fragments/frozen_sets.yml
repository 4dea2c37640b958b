---
minor_changes:
  - minio_release_corrections - a pinned collection version keeps its Go version and libraries. If they change for the default build, that build gets a new name.
