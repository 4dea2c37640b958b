---
# Collections that the roles use. The `ansible` package in requirements-dev.txt includes them.
collections:
  - name: ansible.posix
    version: ">=1.5.4"
  - name: community.crypto
    version: ">=2.20.0"
  - name: community.general
    version: ">=9.0.0"
  - name: grafana.grafana
    version: ">=6.0.0"
