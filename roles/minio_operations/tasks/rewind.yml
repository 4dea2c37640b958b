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

- name: rewind | Refuse the variables of retrieve.yml
  ansible.builtin.import_tasks: other_variables.yml
  vars:
    __minio_other_playbook: retrieve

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
  oracle1.minio.standby:
    action: rewind
    cluster: "{{ minio_cluster_name }}"
    standby: "{{ minio_standby }}"
    backup_site: "{{ minio_backup_site }}"
    takeover: "{{ minio_takeover_confirm }}"
    path: "{{ lookup('oracle1.minio.preflight_options', answer='minio_rewind_bucket') }}"
    prefix: "{{ __minio_rewind_prefix }}"
    key: "{{ __minio_rewind_key }}"
    time: "{{ minio_rewind_time }}"
    hide_newer: "{{ minio_rewind_delete_new | bool }}"
    allow_empty: "{{ minio_rewind_allow_empty | bool }}"
    use_replicas: "{{ minio_retrieve_use_replicas | bool }}"
    read: "{{ lookup('oracle1.minio.preflight_options', answer='minio_recovery_read') }}"
    manifest: "{{ __minio_operations_parts | oracle1.minio.manifest }}"
    manifest_file: "{{ minio_configure_manifest_file | default(omit, true) }}"
  register: __minio_rewind
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: rewind | Show the changes
  ansible.builtin.debug:
    msg: "{{ __minio_rewind.standby.report }}"
  run_once: true
