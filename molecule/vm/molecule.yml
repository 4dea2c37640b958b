---
# Three virtual machines, for tests that need a real kernel, clock or boot process. They use a sudo user and cloud-init. This scenario takes hours.
scenario:
  # Skip Molecule's check and idempotence steps, because other scenarios run them.
  test_sequence: [destroy, create, converge, verify, destroy]
