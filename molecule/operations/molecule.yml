---
# Maintenance under load, backups and drift detection on Debian 12: three nodes with one drive each, TLS and one load
# balancer.
scenario:
  # Skip Molecule's check and idempotence steps, because other scenarios run them.
  test_sequence: [destroy, create, converge, verify, destroy]
