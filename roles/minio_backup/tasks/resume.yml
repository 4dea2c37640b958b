---
- name: resume | Read the state of the backups
  ansible.builtin.import_tasks: facts.yml

# Releases up to 1.4.0 left no record on the other nodes, but the account outlives the backup host.
# An account from a linked site has another secret key, and does not count.
- name: resume | Look for this cluster's backup account
  oracle1.minio.apply:
    assume_empty_if_unreachable: true
    manifest:
      users:
        - {name: "{{ __minio_backup_account }}", secret_key: "{{ __minio_backup_secret }}"}
        - {name: "{{ __minio_backup_former }}", secret_key: "{{ __minio_backup_secret }}"}
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  register: __minio_backup_lookup
  check_mode: true
  diff: false
  changed_when: false
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when:
    - __minio_backup_is_off or not __minio_backup_is_recorded
    - __minio.possible_accounts | intersect([__minio_backup_account, __minio_backup_former]) | length > 0
    # A controller without a way to the API skips that tag.
    - "'configure' not in ansible_skip_tags"

- name: resume | End if the cluster has never had backups
  ansible.builtin.meta: end_role
  when: not (__minio_backup_is_recorded or __minio_backup_has_account or __minio_backup_to_site)

- name: resume | Keep the backups scheduled, or turn them off
  ansible.builtin.include_tasks: "{{ 'turn_off' if __minio_backup_is_off else 'keep' }}.yml"
