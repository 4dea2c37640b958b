---
# Tests added, removed, failed and renamed hosts, disabled features and concurrent runs. Three hosts run all services, and a fourth is a spare.
scenario:
  test_sequence: [destroy, create, prepare, converge, verify, destroy]
