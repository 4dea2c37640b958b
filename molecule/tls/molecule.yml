---
# This scenario rotates the CA while clients write, and triggers the Prometheus alerts one by one. It has three Debian 12 nodes with one drive each,
# TLS, one load balancer and monitoring.
scenario:
  # Skip Molecule's idempotence step, because other scenarios run it.
  test_sequence: [destroy, create, prepare, converge, verify, destroy]
