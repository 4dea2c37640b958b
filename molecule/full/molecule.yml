---
# Three Debian 12 hosts that each run MinIO and a load balancer, with a VIP. Settings for all scenarios are in .config/molecule/config.yml.
ansible:
  playbooks:
    converge: converge.yml
scenario:
  # No converge step: molecule/shared/tests/test_01_first_steps.py installs the cluster by the README's steps.
  test_sequence: [destroy, create, prepare, verify, destroy]
