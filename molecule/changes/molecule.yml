---
# Changes to the README's cluster: hosts that join, leave or die, disabled features, manual edits and planned shutdowns.
# A fourth host is a spare.
scenario:
  # No idempotence step: test_76_manual_changes.py repeats site.yml.
  test_sequence: [destroy, create, prepare, converge, verify, destroy]
ansible:
  playbooks:
    # `full` tests check mode on the same fresh hosts.
    prepare: ../shared/grafana.yml
