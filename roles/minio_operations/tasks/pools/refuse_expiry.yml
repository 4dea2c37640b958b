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
        fail_msg: >-
          Nothing was changed. The running MinIO release has the integrity fault DATA-38: a decommission destroys current versions whose
          expiry is due, even under retention or legal hold. These rules expire current versions: {{ __minio_topology_expiring | join(', ') }}.
          Update all nodes to the default build with upgrade.yml. Or set `enabled: false` on these rules and run configure.yml, then
          enable them again after the decommission. If the decommission is already running, stop it first with -e minio_topology_stop=true
      vars:
        __minio_topology_expiring: "{{ __minio_topology_buckets.manifest.buckets | oracle1.minio.pool_expiring }}"
