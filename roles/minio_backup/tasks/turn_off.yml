---
- name: turn_off | Remove the backup script and timer, and keep the backups
  oracle1.minio.host:
    owner: root
    group: root
    units: "{{ __minio_backup_stopped }}"
    files: "{{ __minio_backup_removed + __minio_backup_records }}"

- name: turn_off | Remove the account for backups
  oracle1.minio.apply:
    manifest:
      users: [{name: "{{ __minio_backup_account }}", state: absent}]
      policies: [{name: "{{ __minio_backup_account }}", state: absent}]
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when: __minio_backup_has_account

- name: turn_off | Remove the account of earlier releases
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: retire_account
    rolespec_validate: false
  vars:
    __minio_retired: {user: "{{ __minio_backup_former }}", policy: "{{ __minio_backup_former }}"}
  when: __minio_backup_has_account
