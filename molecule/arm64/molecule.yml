---
# Runs the tests in molecule/shared/tests on arm64 hosts, which are emulated unless the test machine is ARM. Settings for all scenarios are in
# .config/molecule/config.yml.
