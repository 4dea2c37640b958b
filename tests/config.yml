---
# Tells ansible-test the oldest Python version that the modules must support on managed hosts.
modules:
  python_requires: ">=3.9"
