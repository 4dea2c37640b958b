---
# Adopt existing clusters. One of them, three containers on one machine, migrates to three new hosts. Shared settings
# are in .config/molecule/config.yml.
ansible:
  playbooks:
    prepare: prepare.yml
scenario:
  # No converge step: the tests adopt and migrate the clusters.
  test_sequence: [destroy, create, prepare, verify, destroy]
