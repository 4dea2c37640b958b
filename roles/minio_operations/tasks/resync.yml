---
- name: resync | Check that a repair is not mixed with a full resync
  ansible.builtin.assert:
    that: not minio_resync_buckets
    quiet: true
    fail_msg: >-
      minio_resync_buckets is {{ minio_resync_buckets }}, but a repair starts no full resync. Remove that variable:
      the path in minio_resync_damaged or minio_resync_undone names the bucket.
  run_once: true
  when: __minio_resync_repairs

- name: resync | Repair the replica
  ansible.builtin.include_tasks: recovery.yml
  vars:
    __minio_recovery_step: repair
  when: __minio_resync_repairs

- name: resync | Replicate all objects again
  oracle1.minio.replication_resync:
    buckets: "{{ lookup('oracle1.minio.preflight_options', answer='minio_resync_buckets') | oracle1.minio.split_names }}"
    targets: "{{ __minio_resync_targets }}"
    wait_timeout: "{{ __minio_operations_timeout }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  register: __minio_resync
  when: not __minio_resync_repairs

- name: resync | Show the result for each replication target
  ansible.builtin.debug:
    msg: "{{ __minio_resync.replication_resync.targets }}"
  run_once: true
  when: not __minio_resync_repairs
