---
# Alias for backward compatibility: these tasks have moved to verify_binary.yml.
- name: prove | Copy the release to the node and verify it
  ansible.builtin.import_tasks: verify_binary.yml
