---
- name: claim | Check that no other cluster replicates into the same backup
  oracle1.minio.standby:
    action: claim
    cluster: "{{ minio_cluster_name }}"
    standby: "{{ minio_standby | default(omit) }}"
    backup_site: "{{ minio_backup_site }}"
    takeover: "{{ minio_takeover_confirm }}"
    manifest: "{{ __minio_configure_parts | oracle1.minio.manifest }}"
    manifest_file: "{{ minio_configure_manifest_file or omit }}"
  when: minio_backup_site is truthy or __minio_configure_parts | combine(__minio_manifest_file) | string is search('replication')
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
