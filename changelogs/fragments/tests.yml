---
minor_changes:
  - >-
    docs - the manual claims only tests with a recorded result. Virtual machines, the installation on ARM, Ubuntu 22.04 and 26.04,
    RHEL 10, and direct updates from older releases are listed in ``docs/reference/untested.md``.
trivial:
  - Each file has a test suite that owns it, and ``make test-status`` names what a change needs.
