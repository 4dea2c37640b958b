---
bugfixes:
  - A delete, an overwrite or an expiry frees a bucket's quota at once.
  - >-
    A write that a full drive cannot take gets 507, or goes to another pool. Small objects on XFS, and any write in the first seconds after the drive
    had filled, were acknowledged without parity (DATA-155).
  - A refused copy onto the same key, tag, retention or legal hold leaves the object as it was (DATA-156). Full drives take tags and locks from their reserve.
  - A delete that full drives refuse leaves its version readable (DATA-157).
  - >-
    The manual frees a full cluster with a batch expiry, which now starts on full drives, and on a host with one CPU. Its former command,
    ``mc rm --versions --non-current``, brought deleted objects back if it was interrupted or met a lock.
