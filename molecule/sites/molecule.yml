---
# This scenario tests replication between two clusters of one host each, and the recovery of a lost one.
# Two further hosts are a cluster and its backup site.
scenario:
  # No converge step: the tests install both clusters.
  test_sequence: [destroy, create, verify, destroy]
