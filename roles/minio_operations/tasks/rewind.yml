---
- name: rewind | Require a bucket and a time
  ansible.builtin.assert:
    that:
      - lookup('oracle1.minio.preflight_options', answer='minio_rewind_bucket') is truthy
      - minio_rewind_time is truthy
    quiet: true
    fail_msg: >-
      minio_rewind_bucket is '{{ minio_rewind_bucket }}' and minio_rewind_time is '{{ minio_rewind_time }}'. Set both, for example with
      -e minio_rewind_bucket=oracle1-backups -e minio_rewind_time=2026-01-31T13:55+01:00.
  run_once: true

# In AWX, a question without an answer is empty, too.
- name: rewind | Refuse an empty key or prefix
  ansible.builtin.assert:
    that: __minio_rewind_key != '' or __minio_rewind_prefix != ''
    quiet: true
    fail_msg: >-
      minio_rewind_{{ 'key' if minio_rewind_key is defined else 'prefix' }} is empty, as after an unset shell variable.
      Give it a value, or leave it out to restore the whole bucket.
  run_once: true
  when: (minio_rewind_key is defined or minio_rewind_prefix is defined) and awx_job_id is undefined

- name: rewind | Restore the keys that differ
  oracle1.minio.bucket_rewind:
    bucket: "{{ lookup('oracle1.minio.preflight_options', answer='minio_rewind_bucket') }}"
    prefix: "{{ omit if __minio_rewind_prefix == '' else __minio_rewind_prefix }}"
    key: "{{ omit if __minio_rewind_key == '' else __minio_rewind_key }}"
    allow_empty: "{{ minio_rewind_allow_empty | bool }}"
    time: "{{ minio_rewind_time }}"
    delete_new: "{{ minio_rewind_delete_new | bool }}"
  register: __minio_rewind
  # The last task fails for single keys, after the result is shown.
  failed_when: __minio_rewind.bucket_rewind is undefined
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: rewind | Show the changes
  ansible.builtin.debug:
    msg: "{{ __minio_rewind.bucket_rewind }}"
  run_once: true

- name: rewind | Check that every key can be restored
  ansible.builtin.assert:
    that: __minio_rewind.bucket_rewind.counts.failed == 0
    quiet: true
    fail_msg: "{{ __minio_rewind.msg | default('') }}"
  run_once: true
