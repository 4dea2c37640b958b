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
    __minio_backup_parts: "{{ __minio_backup_variables | combine(__minio_manifest_file) }}"
    __minio_backup_listed: "{{ (__minio_backup_parts | oracle1.minio.manifest).tiers | default([]) }}"
    __minio_backup_tiers: "{{ __minio_backup_listed | rejectattr('state', 'defined') + __minio_backup_listed | selectattr('state', 'defined')
      | rejectattr('state', 'eq', 'absent') }}"

- name: restore | Restore the backup
  ansible.builtin.import_tasks: load.yml

# MinIO reads some settings only at startup, such as LDAP and notification targets. It has rejected what depends on them.
- name: restore | Restart the nodes to load the backup's settings
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: restart
    apply:
      become: true
  vars:
    __minio_server_request: {restart_all: true}
    # A cluster that was empty has no clients yet.
    minio_server_allow_outage: >-
      {{ __minio_backup_recovers is defined or not minio_backup_restore_overwrite | bool
      or hostvars[inventory_hostname].minio_server_allow_outage | default(false) | bool }}
  when: __minio_backup_restored.restore.restart_needed

- name: restore | Restore what needed the restart
  ansible.builtin.include_tasks: load.yml
  vars:
    __minio_backup_again: true
  when: __minio_backup_restored.restore.restart_needed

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
  # recover.yml fails for them at its end, so that they stop no bucket.
  when: __minio_backup_recovers is undefined

# The backup may have the secret keys of a leaked master secret.
- name: restore | Replace the secret keys of previous master secrets
  ansible.builtin.include_role:
    name: oracle1.minio.minio_configure
  when: minio_previous_master_secrets | length > 0 and not ansible_check_mode and __minio_backup_recovers is undefined
