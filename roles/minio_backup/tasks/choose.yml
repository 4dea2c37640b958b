---
- name: choose | Find and open the backup of the settings
  oracle1.minio.standby:
    action: "{{ __minio_backup_step }}"
    cluster: "{{ minio_cluster_name }}"
    takeover: "{{ minio_takeover_confirm }}"
    standby: "{{ minio_standby | default(omit) }}"
    backup_site: "{{ minio_backup_site }}"
    time: "{{ minio_retrieve_time | default('') }}"
    archive: "{{ minio_backup_restore_archive and minio_backup_restore_archive | expanduser | realpath }}"
    archive_key: "{{ minio_backup_restore_key }}"
    archive_dir: "{{ __minio_backup_cache }}"
    manifest: "{{ __minio_backup_variables | oracle1.minio.manifest }}"
    manifest_file: "{{ minio_configure_manifest_file | default(omit, true) }}"
  register: __minio_backup_chosen
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: choose | Show the backup
  ansible.builtin.debug:
    msg: "{{ __minio_backup_chosen.standby.report }}"
  run_once: true
  when: __minio_backup_step == 'survey'
