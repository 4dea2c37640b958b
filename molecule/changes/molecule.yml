---
# This scenario tests hosts that are added, removed, renamed or down, features that are switched off, and concurrent playbook runs. Three hosts run
# all services, and a fourth is a spare.
scenario:
  test_sequence: [destroy, create, prepare, converge, verify, destroy]
