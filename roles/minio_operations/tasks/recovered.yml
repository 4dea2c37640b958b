---
- name: recovered | Show what is back, and what had no backup
  ansible.builtin.debug:
    msg: "{{ __minio_backup_chosen.standby.report + __minio_recovery.standby.report }}"
  run_once: true

- name: recovered | Check that everything is back
  ansible.builtin.assert:
    that: __minio_recovery_failures | length == 0
    quiet: true
    fail_msg: "{{ __minio_recovery_failures | join(' ') }}"
  run_once: true
  vars:
    __minio_recovery_failures: "{{ [__minio_backup_loaded.standby.failure | default(''), __minio_recovery.standby.failure] | select }}"
