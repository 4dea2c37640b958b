---
bugfixes:
  - server - a multipart upload that a power loss has destroyed during its completion gets ``NoSuchUpload`` or ``InvalidPart``.
    It answered 503 until it expired, and counted as a failed repair (DATA-54).
