---
# docs/single_host.md: one host with two drives, which then grows to three hosts.
scenario:
  test_sequence: [destroy, create, converge, verify, destroy]
