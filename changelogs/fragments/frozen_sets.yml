---
minor_changes:
  - minio_release_corrections - a pinned collection version keeps its Go version and libraries. A change of them gives the default build a new name.
