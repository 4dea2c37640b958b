---
# Run ansible-lint from the repository root. Put exceptions next to the code, with a reason, and not in this file.
profile: production
offline: true
strict: true
max_block_depth: 3
enable_list:
  - empty-string-compare
  - name[prefix]
  - no-log-password
  - no-same-owner
skip_list:
  # Variables are named after their topic, not their role. tests/meta/test_variables.py checks the names.
  - var-naming[no-role-prefix]
exclude_paths:
  - .demo/
  - .venv/
  - build/
  - changelogs/changelog.yaml
  # Symlinks to this checkout, whose files are already linted.
  - collections/
  - playbooks/collections/
  # Linting Python files is wasted time: the only rule for them checks which folder a plugin is in.
  - "*.py"
kinds:
  - vars: "**/molecule/*/vars.yml"
  - inventory: "**/molecule/*/hosts.yml"
# ansible-lint does not list this version yet.
supported_ansible_also: ["2.22"]
