---
# Site replication between two single-host clusters.
scenario:
  # No converge step: the tests install both clusters.
  test_sequence: [destroy, create, verify, destroy]
