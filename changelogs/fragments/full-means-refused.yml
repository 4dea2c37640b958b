---
breaking_changes:
  - >-
    A bucket's quota refuses the first write that does not fit, also a part, a completion or a replica. A burst over several nodes can exceed it by
    one second of traffic. Up to 1.5.0, a bucket took all uploads until the scanner had counted it. Before the update, raise each quota that
    ``mc du --versions`` shows as exceeded, or that a regular upload exceeds until its cleanup.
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
