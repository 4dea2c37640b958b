---
# One of them could be meant to limit the restore, or to give its time.
- name: other_variables | Refuse the variables of the other restore playbook
  ansible.builtin.assert:
    that: __minio_other_given | length == 0
    quiet: true
    fail_msg: >-
      Nothing was changed. This playbook does not take {{ __minio_other_given | join(', ') }}. rewind.yml takes minio_rewind_bucket, _prefix, _key and _time.
      retrieve.yml takes minio_retrieve_path and _time, and recover.yml takes minio_retrieve_time.
  run_once: true
  vars:
    __minio_other_values:
      rewind:
        minio_rewind_bucket: "{{ minio_rewind_bucket }}"
        minio_rewind_prefix: "{{ __minio_rewind_prefix }}"
        minio_rewind_key: "{{ __minio_rewind_key }}"
        minio_rewind_time: "{{ minio_rewind_time }}"
      retrieve:
        minio_retrieve_path: "{{ minio_retrieve_path }}"
        minio_retrieve_time: "{{ minio_retrieve_time }}"
        minio_retrieve_history: "{{ minio_retrieve_history | bool }}"
    __minio_other_given: "{{ __minio_other_values[__minio_other_playbook] | dict2items | selectattr('value') | map(attribute='key') }}"
