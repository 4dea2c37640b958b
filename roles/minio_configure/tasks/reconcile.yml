---
- name: reconcile | Reconcile the manifest
  oracle1.minio.apply:
    derive_secrets: true
    # In check mode before the first installation, report all objects as new instead of failing. A real run ignores this option.
    assume_empty_if_unreachable: "{{ __minio.is_new }}"
    prune: "{{ minio_configure_prune }}"
    prune_keep: "{{ __minio_own_accounts }}"
    review:
      answer: "{{ minio_configure_review }}"
      alias: "{{ minio_cluster_name }}"
      root_password: "{{ minio_server_root_password }}"
      encryption: "{{ lookup('oracle1.minio.encryption_keys').check }}"
      own: "{{ __minio_configure_own }}"
    backup_site: "{{ minio_backup_site }}"
    unlisted: "{{ minio_configure_unlisted if ansible_check_mode else 'ignore' }}"
    # If one part has replaced another, undef() fails the task, even in playbooks that skip preflight.
    manifest: "{{ undef(hint=__minio_duplicates.problems | join('. ')) if __minio_duplicates.problems else __minio_configure_parts | oracle1.minio.manifest }}"
    manifest_file: "{{ minio_configure_manifest_file or omit }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  register: __minio_configure_applied
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
