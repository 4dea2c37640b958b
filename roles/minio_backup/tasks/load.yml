---
- name: load | Restore the backup
  oracle1.minio.restore:
    archive: "{{ minio_backup_restore_archive | expanduser | realpath if minio_backup_restore_archive | expanduser is file else __minio_backup_fetched }}"
    key: "{{ minio_backup_restore_key }}"
    cluster: "{{ minio_backup_restore_confirm }}"
    overwrite: "{{ minio_backup_restore_overwrite | bool or __minio_backup_again is defined }}"
  register: __minio_backup_restored
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
