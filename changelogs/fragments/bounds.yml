---
security_fixes:
  - >-
    server - One request could fill a node's memory, also without credentials. Bodies on the S3 and console ports are now limited to 1 MiB,
    except uploads and a few large documents. XML, YAML aliases, tokens, trailers, forms, imports and ZIP directories have limits, too (patch
    ``bounded-requests``).
  - >-
    server - A panic while a request reads or writes drives, lists or unpacks an archive now fails that request, and no longer ends the node
    (patch ``contained-panics``).
bugfixes:
  - >-
    server - a change of the settings of a Kafka audit target no longer ends the node.
  - >-
    server - If an OIDC provider published a key of an unknown type, such as ML-DSA, a restarted node answered all users with 503. Such keys are
    now skipped (patch ``unknown-oidc-keys``).
