---
# Three all-in-one virtual machines with their own kernel, clock and boot process, a sudo user and cloud-init. Takes
# hours.
scenario:
  # The other scenarios cover check mode and idempotence.
  test_sequence: [destroy, create, converge, verify, destroy]
