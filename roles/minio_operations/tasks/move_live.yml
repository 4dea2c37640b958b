---
# Site replication copies the data to the new cluster and keeps both clusters in sync until no client uses the old one.
- name: move_live | Check the paths in the settings
  ansible.builtin.include_tasks: move/check_paths.yml
  when:
    - __minio.is_server
    - not ansible_check_mode

- name: move_live | Check the bucket policies
  ansible.builtin.include_tasks: move/check_denies.yml
  when:
    - inventory_hostname == __minio.balancers[0]
    - __minio.release.checks_denies
    - not minio_move_unlink | bool

- name: move_live | Open a port for the old cluster
  ansible.builtin.include_tasks: move/open_port.yml
  when:
    - inventory_hostname == __minio.balancers[0]
    - not minio_move_unlink | bool

- name: move_live | Set up site replication from the controller
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_move_old_api }}"
  when: not minio_move_unlink | bool
  block:
    - name: move_live | Read the old cluster's usage
      oracle1.minio.cluster_info:
      register: __minio_move_usage

    - name: move_live | Read the new cluster's capacity
      oracle1.minio.cluster_info:
      module_defaults:
        group/oracle1.minio.minio: "{{ __minio_api }}"
      register: __minio_move_capacity
      when: not ansible_check_mode

    - name: move_live | Require room on the new cluster
      ansible.builtin.assert:
        that: __minio_move_usage.info.usage.size < __minio_move_capacity.info.capacity.usable_total * __minio_move_fill
        quiet: true
        fail_msg: >-
          The new cluster has {{ __minio_move_capacity.info.capacity.usable_total | human_readable }}, too little for the old cluster's
          {{ __minio_move_usage.info.usage.size | human_readable }} and a reserve. Use larger drives, or add room to minio_move_skip_checks.
      when:
        - not ansible_check_mode
        - "'room' not in __minio_move_skipped"

    - name: move_live | Add both clusters as replication sites
      oracle1.minio.site_replication:
        name: old
        sites:
          - name: old
            endpoint: "{{ minio_move_old_endpoint }}"
          - name: new
            endpoint: "{{ __minio_move_new_endpoint }}"
            access_key: "{{ minio_api_access_key }}"
            secret_key: "{{ minio_api_secret_key }}"
        # The old cluster may have other sites.
        sites_authoritative: false
        replicate_ilm_expiry: true
      register: __minio_move_added
      # The next task completes the initial sync, also after an interrupted run.
      failed_when:
        - __minio_move_added is failed
        - __minio_move_added.msg is not search('the initial sync failed|x509:')

    - name: move_live | Fail if the clusters do not trust each other's certificates
      ansible.builtin.fail:
        msg: >-
          The clusters were not linked: {{ __minio_move_added.msg }}
          If this names {{ __minio_move_new_endpoint }}, copy {{ __minio.ca_file }} from a new host into the folder CAs of each old server's
          certificate directory, and restart the old servers. Otherwise add the old cluster's CA to minio_tls_extra_authorities.
          Then run move_live.yml again (docs/migrate.md#replicate-to-the-new-hosts).
      when: "'x509:' in __minio_move_added.msg | default('')"

    - name: move_live | Complete the initial sync
      oracle1.minio.replication_resync:
        action: initial_sync
        wait_timeout: "{{ __minio_operations_timeout }}"
        targets: &new_site
          - endpoint: "{{ __minio_move_new_endpoint }}"
            connect_to: "{{ __minio_api.endpoint }}"
            access_key: "{{ __minio_api.access_key }}"
            secret_key: "{{ __minio_api.secret_key }}"
            ca_content: "{{ __minio_api.ca_content }}"
      when: not ansible_check_mode or __minio_move_added is not changed

    - name: move_live | Replicate the existing objects # noqa: ignore-errors only if the check of objects is skipped
      oracle1.minio.replication_resync:
        action: complete
        wait_timeout: "{{ __minio_operations_timeout }}"
        targets: *new_site
      ignore_errors: "{{ 'objects' in __minio_move_skipped }}"

- name: move_live | Compare the clusters
  ansible.builtin.include_tasks: move/compare.yml
  when: minio_move_unlink | bool or not ansible_check_mode

- name: move_live | Remove site replication on both clusters
  # Retried, because MinIO does not remove site replication while it is healing the replication state.
  oracle1.minio.site_replication:
    name: "{{ __minio_move_site }}"
    state: absent
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api if __minio_move_site == 'new' else __minio_move_old_api }}"
  loop: [new, old]
  loop_control:
    loop_var: __minio_move_site
    label: "{{ __minio_move_site }}"
  register: __minio_move_ended
  # Do not fail if the old cluster is unreachable: it might be shut down already. If it still runs, it stops replicating when the
  # next task closes the replication port.
  failed_when:
    - __minio_move_ended is failed
    - __minio_move_site == 'new' or 'no answer from' not in __minio_move_ended.msg
  until: __minio_move_ended is not failed
  retries: 3
  delay: 5
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when: minio_move_unlink | bool

- name: move_live | Close the replication port
  ansible.builtin.include_tasks: move/close_port.yml
  when:
    - inventory_hostname == __minio.balancers[0]
    - minio_move_unlink | bool
