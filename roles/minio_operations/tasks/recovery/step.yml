---
- name: recovery | step | Run the {{ __minio_recovery_step }}
  oracle1.minio.standby:
    action: "{{ __minio_recovery_step }}"
    cluster: "{{ minio_cluster_name }}"
    standby: "{{ minio_standby }}"
    backup_site: "{{ minio_backup_site }}"
    takeover: "{{ minio_takeover_confirm }}"
    keep: "{{ minio_recovery_keep | default(omit, true) }}"
    path: "{{ lookup('oracle1.minio.preflight_options', answer='minio_retrieve_path') }}"
    time: "{{ minio_retrieve_time }}"
    history: "{{ minio_retrieve_history | bool }}"
    hide_newer: "{{ minio_retrieve_hide_newer | bool }}"
    allow_empty: "{{ minio_rewind_allow_empty | bool }}"
    use_replicas: "{{ minio_retrieve_use_replicas | bool }}"
    newer: "{{ minio_retrieve_newer }}"
    read: "{{ lookup('oracle1.minio.preflight_options', answer='minio_recovery_read') }}"
    damaged: "{{ lookup('oracle1.minio.preflight_options', answer='minio_resync_damaged') }}"
    undone: "{{ lookup('oracle1.minio.preflight_options', answer='minio_resync_undone') }}"
    confirm: "{{ minio_resync_confirm }}"
    hosts: "{{ (__minio.hosts + __minio.hosts | map('extract', hostvars) | map(attribute='ansible_host', default='') + [minio_lb_address]) | select }}"
    manifest: "{{ dict(__minio_manifest_names | zip(query('ansible.builtin.vars', *__minio_manifest_names))) | oracle1.minio.manifest }}"
    manifest_file: "{{ minio_configure_manifest_file | default(omit, true) }}"
    wait_timeout: "{{ __minio_operations_timeout }}"
  register: __minio_recovery
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
