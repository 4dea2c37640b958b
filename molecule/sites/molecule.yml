---
# This scenario tests MinIO's site replication between two clusters of one host each.
scenario:
  # No converge step: the tests install both clusters.
  test_sequence: [destroy, create, verify, destroy]
