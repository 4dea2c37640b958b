---
# CA rotation under load, and alerts triggered one by one, on Debian 12: three nodes with one drive each, TLS, one load
# balancer and monitoring.
scenario:
  # The other scenarios cover idempotence.
  test_sequence: [destroy, create, prepare, converge, verify, destroy]
