---
# The new cluster gets the manifest that adopt.yml wrote, perhaps days ago. It must not undo what was changed since.
- name: move | check_manifest | Compare the manifest with the old cluster
  oracle1.minio.apply:
    manifest: "{{ __minio_operations_parts | oracle1.minio.manifest }}"
    manifest_file: "{{ minio_configure_manifest_file | default(omit, true) }}"
    derive_secrets: true
    prune: "{{ minio_configure_prune | default([]) }}"
    prune_keep: "{{ __minio_own_accounts }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_move_old_api }}"
  check_mode: true
  changed_when: false
  register: __minio_move_drift
  # The next task fails instead, with the way out.
  ignore_errors: true
  delegate_to: localhost
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: move | check_manifest | Require a response from the old cluster
  ansible.builtin.assert:
    that: __minio_move_drift.counts is defined
    quiet: true
    fail_msg: >-
      The manifest could not be compared with the old cluster: {{ __minio_move_drift.msg | default('') }}. Set minio_move_old_endpoint to its URL
      (tried: {{ __minio_move_old_api.endpoint }}), and check its root password in minio_configure_manifest_old_root. If it no longer serves,
      add manifest to minio_move_skip_checks.

- name: move | check_manifest | Reject a manifest that differs from the old cluster
  ansible.builtin.assert:
    that: __minio_move_stale | length == 0
    quiet: true
    fail_msg: >-
      The manifest differs from the old cluster, which still serves:
      {% for entry in __minio_move_stale[:50] %}{{ entry.error | default(entry.kind ~ ' ' ~ entry.name ~ ' would be ' ~ entry.action) }}; {% endfor -%}
      {{ __minio_move_stale | length }} in all. Correct the manifest, or delete manifest.yml and run adopt.yml again. If you want these changes,
      add manifest to minio_move_skip_checks.
  vars:
    __minio_move_stale: "{{ __minio_move_drift.results | rejectattr('action', 'eq', 'unchanged') }}"
