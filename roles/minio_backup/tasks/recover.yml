---
- name: recover | Choose the backup
  ansible.builtin.import_tasks: choose.yml
  vars:
    __minio_backup_step: settings

# The backup has the replication rules.
- name: recover | Check the replication targets
  ansible.builtin.include_role:
    name: oracle1.minio.minio_configure
    tasks_from: claim
  when: __minio_backup_chosen.standby.archive is truthy

- name: recover | Restore the backup
  ansible.builtin.include_tasks: restore.yml
  vars:
    __minio_backup_recovers: true
    minio_backup_restore_archive: "{{ __minio_backup_chosen.standby.archive }}"
    minio_backup_restore_confirm: "{{ minio_takeover_confirm }}"
    minio_backup_restore_overwrite: true
  when: __minio_backup_chosen.standby.archive is truthy

- name: recover | Record that the backup is restored
  oracle1.minio.standby:
    action: loaded
    cluster: "{{ minio_cluster_name }}"
    takeover: "{{ minio_takeover_confirm }}"
    standby: "{{ minio_standby | default(omit) }}"
    backup_site: "{{ minio_backup_site }}"
    problems: "{{ __minio_backup_restored.restore.problems }}"
    manifest: "{{ __minio_backup_variables | oracle1.minio.manifest }}"
    manifest_file: "{{ minio_configure_manifest_file | default(omit, true) }}"
  register: __minio_backup_loaded
  when: __minio_backup_chosen.standby.archive is truthy
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
