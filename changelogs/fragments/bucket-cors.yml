---
minor_changes:
  - >-
    bucket - the option ``cors`` manages the CORS rules of a bucket on the patched server. The manifest, ``manifest_info``, drift detection,
    backup and restore include them.
  - >-
    bucket - ``cors: []`` removes the rules of a bucket. Leave the option out to keep rules that clients set.
