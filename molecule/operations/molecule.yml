---
# Maintenance under load, backups, and the rotation of credentials and the CA. Three Debian 12 nodes have one drive each.
# The load balancer and monitoring have their own hosts.
scenario:
  # No idempotence step: test_80_ca_rotation.py repeats site.yml.
  test_sequence: [destroy, create, prepare, converge, verify, destroy]
