---
- name: pools | refuse_expiry | Check the lifecycle rules on a release that drops versions whose expiry is due
  when: "'DATA-38' not in __minio_topology_fixed"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  block:
    - name: pools | refuse_expiry | Read the settings of all buckets
      oracle1.minio.manifest_info:
        kinds: [buckets]
      register: __minio_topology_buckets
      delegate_to: localhost
      module_defaults:
        group/oracle1.minio.minio: "{{ __minio_api }}"
      vars:
        ansible_become: false
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: pools | refuse_expiry | Fail if a rule expires current versions in a versioned bucket
      ansible.builtin.assert:
        that: __minio_topology_expiring | length == 0
        quiet: true
        fail_msg: Nothing was changed. {{ __minio_topology_expiring | join(' ') }}
      vars:
        # Only the buckets are checked here. The drives are scanned later.
        __minio_topology_expiring: "{{ ({} | oracle1.minio.pool_moving([], 'decommission', buckets=__minio_topology_buckets.manifest.buckets)).problems }}"
