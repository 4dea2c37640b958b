---
# The whole life of a cluster on three Debian 12 hosts with SSH and XFS drives: the README's steps, an upgrade from the unpatched
# build, faults, AWX jobs, a restore after total loss, and removal.
# Settings for all scenarios are in .config/molecule/config.yml.
scenario:
  # No converge step: tests/test_01_first_steps.py installs the cluster by the README's steps.
  test_sequence: [destroy, create, prepare, verify, destroy]
