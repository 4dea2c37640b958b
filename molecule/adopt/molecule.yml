---
# Tests that the collection takes over MinIO clusters that it did not install. One of them, three containers on one machine, migrates to three new
# hosts. Settings for all scenarios are in .config/molecule/config.yml.
ansible:
  playbooks:
    prepare: prepare.yml
scenario:
  # No converge step: the tests adopt and migrate the clusters.
  test_sequence: [destroy, create, prepare, verify, destroy]
