---
# Air-gapped installation: three hosts and a controller that reach only each other. They install from the archive that
# `make bundle` writes.
scenario:
  # No converge step: the test unpacks the bundle and runs site.yml.
  test_sequence: [destroy, create, verify, destroy]
