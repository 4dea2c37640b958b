---
- name: move | check_denies | Read the old cluster's bucket policies # noqa: ignore-errors only if the check of the manifest is skipped
  oracle1.minio.manifest_info:
    kinds: [buckets]
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_move_old_api }}"
  register: __minio_move_buckets
  ignore_errors: "{{ 'manifest' in __minio_move_skipped }}"
  delegate_to: localhost
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: move | check_denies | Reject a Deny that would lock users out
  ansible.builtin.assert:
    that: __minio_move_lockouts | length == 0
    quiet: true
    fail_msg: "{{ (['The old cluster still serves. ' ~ __minio_lockout_advice] + __minio_move_lockouts) | join('\n- ') }}"
  vars:
    __minio_move_lockouts: >-
      {{ __minio_move_buckets.manifest.buckets | default([]) | selectattr('policy', 'defined')
      | items2dict(key_name='name', value_name='policy') | oracle1.minio.lockouts(__minio.tls) }}
