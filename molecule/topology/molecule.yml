---
# Adding, removing and replacing pools, nodes and drives: three nodes (one with a spare drive), three more for a second
# pool, and one load balancer.
scenario:
  # Skip Molecule's check and idempotence steps, because other scenarios run them.
  test_sequence: [destroy, create, converge, verify, destroy]
