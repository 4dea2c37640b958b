---
- name: upgrade | Read the running release of each node
  oracle1.minio.server_info:
  register: __minio_upgrade_state

- name: upgrade | Read the policies, which the new release may validate more strictly
  oracle1.minio.manifest_info:
    kinds: [policies]
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  register: __minio_upgrade_policies
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: upgrade | Plan the upgrade
  ansible.builtin.set_fact:
    __minio_upgrade_plan: >-
      {{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['__minio_upgrade_state', 'running_release'])))
      | oracle1.minio.upgrade(__minio.release.name,
      __minio.release.entries, __minio.release.known.advisories, allow_downgrade=minio_upgrade_allow_downgrade | bool,
      allow_unknown=minio_upgrade_allow_unknown | bool, migrate=__minio_upgrade_migrate | default(false),
      policies=__minio_upgrade_policies.manifest.policies | default([]), faults=__minio.release.known.integrity_faults) }}

- name: upgrade | Show what the new release changes
  ansible.builtin.debug:
    msg: "{{ __minio_upgrade_plan.lines }}"
  run_once: true

- name: upgrade | Reject an unsafe upgrade
  ansible.builtin.assert:
    that: __minio_upgrade_plan.problems | length == 0
    fail_msg: "{{ (['Nothing was changed.'] + __minio_upgrade_plan.problems) | join('\n- ') }}"
    quiet: true

- name: upgrade | Copy the release to every node and smoke-test it
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: verify_binary

- name: upgrade | Run a backup first if backups are scheduled
  ansible.builtin.include_role:
    name: oracle1.minio.minio_backup
    tasks_from: run
  when: not ansible_check_mode

- name: upgrade | Install the release, with rollback on failure
  vars:
    # The reason why all nodes must restart at once, or '' for a rolling restart. A migration to another MinIO distribution, such as Silo, cannot be rolling.
    __minio_upgrade_together: "{{ 'nodes of different distributions cannot form a cluster' if __minio_upgrade_migrate | default(false) else '' }}"
  block:
    - name: upgrade | Run a rolling upgrade
      ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: switch
      vars:
        __minio_server_request: {together: "{{ __minio_upgrade_together }}"}
  rescue:
    - name: upgrade | Announce the rollback
      ansible.builtin.debug:
        msg: "{{ __minio.release.name }} failed; rolling back to {{ __minio_upgrade_plan.previous | default('nothing', true) }}"
      run_once: true

    - name: upgrade | Roll back to the previous release
      ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: switch
      vars:
        __minio_server_request: {together: "{{ __minio_upgrade_together }}", release: "{{ __minio_upgrade_plan.previous }}"}
      when: __minio_upgrade_plan.previous | length > 0

    - name: upgrade | Report the failure
      ansible.builtin.fail:
        msg: >-
          {{ __minio.release.name }} failed{{ ', and every node runs ' ~ __minio_upgrade_plan.previous ~ ' again'
          if __minio_upgrade_plan.previous else '' }}. Cause:
          {{ ansible_play_hosts_all | map('extract', hostvars, ['ansible_failed_result', 'msg']) | select('defined') | first
          | default('see above') }}
