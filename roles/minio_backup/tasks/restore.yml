---
- name: restore | Require a backup name and a confirmation
  ansible.builtin.assert:
    that:
      - minio_backup_restore_confirm == minio_cluster_name
      - minio_backup_restore_archive | length > 0
    fail_msg: >-
      Nothing was changed. Name the backup with -e minio_backup_restore_archive=<NAME.tar.cms, a file on the controller or in {{ minio_backup_dir }} of
      {{ __minio_backup_host }}>, and confirm with -e minio_backup_restore_confirm={{ minio_cluster_name }}: minio_backup_restore_confirm is
      {{ minio_backup_restore_confirm | to_json }}, minio_backup_restore_archive is {{ minio_backup_restore_archive | to_json }}.
    quiet: true
  run_once: true

- name: restore | Fetch the backup from the host that made it
  ansible.builtin.fetch:
    src: "{{ minio_backup_dir }}/{{ minio_backup_restore_archive }}"
    dest: "{{ __minio_backup_fetched }}"
    flat: true
  changed_when: false
  # Fetch the backup in check mode too, because check mode lists its contents.
  check_mode: false
  become: true
  when:
    - inventory_hostname == __minio_backup_host
    - minio_backup_restore_archive | expanduser is not file

# The backup's lifecycle rules need their tiers. `force` accepts the objects that the lost cluster has left there.
- name: restore | Create the manifest's tiers
  oracle1.minio.apply:
    manifest:
      tiers: "{{ __minio_backup_tiers | map('combine', {'force': true}) }}"
  when: __minio_backup_tiers | length > 0
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    __minio_backup_parts: "{{ dict(__minio_manifest_names | zip(query('ansible.builtin.vars', *__minio_manifest_names))) | combine(__minio_manifest_file) }}"
    __minio_backup_listed: "{{ (__minio_backup_parts | oracle1.minio.manifest).tiers | default([]) }}"
    __minio_backup_tiers: "{{ __minio_backup_listed | rejectattr('state', 'defined') + __minio_backup_listed | selectattr('state', 'defined')
      | rejectattr('state', 'eq', 'absent') }}"

- name: restore | Restore the backup
  oracle1.minio.restore:
    archive: "{{ minio_backup_restore_archive | expanduser | realpath if minio_backup_restore_archive | expanduser is file else __minio_backup_fetched }}"
    key: "{{ minio_backup_restore_key }}"
    cluster: "{{ minio_backup_restore_confirm }}"
    overwrite: "{{ minio_backup_restore_overwrite | bool }}"
    replication: "{{ not minio_drill | bool }}"
  register: __minio_backup_restored
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: restore | Show what was restored
  ansible.builtin.debug:
    var: __minio_backup_restored.restore
  run_once: true

- name: restore | Check that everything was restored
  ansible.builtin.assert:
    that: __minio_backup_restored.restore.problems | length == 0
    fail_msg: "{{ __minio_backup_restored.restore.problems | join('; ') }}"
    quiet: true
  run_once: true
