---
bugfixes:
  - >-
    server - a version that replication sends again, in parts or with SSE-KMS, no longer releases a newer legal hold or shortens a newer GOVERNANCE
    retention. A new replica keeps the source's times of both (patch ``replica-keeps-metadata``).
  - >-
    server - with versioning suspended, an expiry hides a key that has an older null delete marker.
  - >-
    server - an object in the legacy format stays readable if a copy onto its own version changes its SSE-C key.
  - >-
    server - a version that replication sends again no longer replaces newer tags. Without the time of the change, it weakens no lock.
