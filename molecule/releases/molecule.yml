---
# Upgrade clusters that earlier releases of this collection installed. Shared settings are in
# .config/molecule/config.yml.
scenario:
  # No converge step: the tests install the clusters.
  test_sequence: [destroy, create, verify, destroy]
