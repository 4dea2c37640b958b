---
# The shared tests on arm64 hosts: emulated on x86-64, native on an ARM runner. Shared settings are in
# .config/molecule/config.yml.
