---
# Hosts join, leave, die and get new names; switches go off; two runs meet. Three hosts that carry everything, and a spare one.
scenario:
  test_sequence: [destroy, create, prepare, converge, verify, destroy]
