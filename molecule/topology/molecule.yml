---
# Adding, removing and replacing pools, nodes and drives: three nodes (one with a spare drive), three more for a second
# pool, and one load balancer.
scenario:
  # The other scenarios cover check mode and idempotence.
  test_sequence: [destroy, create, converge, verify, destroy]
