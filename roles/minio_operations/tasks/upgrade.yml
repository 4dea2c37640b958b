---
- name: upgrade | Check which releases run
  oracle1.minio.server_info:
  register: __minio_upgrade_state

- name: upgrade | Read the policies, which another release may read more strictly
  oracle1.minio.manifest_info:
    kinds: [policies]
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  register: __minio_upgrade_policies
  delegate_to: localhost
  run_once: true # noqa: run-once[task] one cluster
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: upgrade | Compare them with the new release
  ansible.builtin.set_fact:
    __minio_upgrade_judged: >-
      {{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['__minio_upgrade_state', 'running_release'])))
      | oracle1.minio.upgrade(__minio_release,
      __minio_release_builds.entries, __minio_releases.advisories, allow_downgrade=minio_upgrade_allow_downgrade | bool,
      allow_unknown=minio_upgrade_allow_unknown | bool, migrate=__minio_upgrade_migrate | default(false),
      policies=__minio_upgrade_policies.manifest.policies | default([]), faults=__minio_releases.integrity_faults) }}

- name: upgrade | Show what the new release changes
  ansible.builtin.debug:
    msg: "{{ __minio_upgrade_judged.lines }}"
  run_once: true

- name: upgrade | Refuse an unsafe change
  ansible.builtin.assert:
    that: __minio_upgrade_judged.problems | length == 0
    fail_msg: "{{ (['Nothing was touched.'] + __minio_upgrade_judged.problems) | join('\n- ') }}"
    quiet: true

- name: upgrade | Copy the release to every node and test it there
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: prove

- name: upgrade | Make a backup first if backups are scheduled
  ansible.builtin.include_role:
    name: oracle1.minio.minio_backup
    tasks_from: run
  when: not ansible_check_mode

- name: upgrade | Install the release, and go back if it fails
  vars:
    # minio_server restarts all nodes at once for this reason.
    __minio_server_together: "{{ 'nodes of two distributions form no cluster' if __minio_upgrade_migrate | default(false) else '' }}"
  block:
    - name: upgrade | Upgrade one node after the other
      ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: switch
  rescue:
    - name: upgrade | Announce the return to the former release
      ansible.builtin.debug:
        msg: "{{ __minio_release }} failed; going back to {{ __minio_upgrade_judged.previous | default('nothing', true) }}"
      run_once: true

    - name: upgrade | Restore the former release
      ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: switch
      vars:
        __minio_server_release_dir: "{{ __minio_server_install_dir }}/{{ __minio_upgrade_judged.previous }}"
        # What failed on one node has failed on all, and Ansible names in ansible_play_hosts only the first of them.
        __minio_server_present: "{{ ansible_play_hosts_all }}"
      when: __minio_upgrade_judged.previous | length > 0

    - name: upgrade | Report the failure
      ansible.builtin.fail:
        msg: >-
          {{ __minio_release }} failed{{ ', and every node runs ' ~ __minio_upgrade_judged.previous ~ ' again'
          if __minio_upgrade_judged.previous else '' }}. What happened:
          {{ ansible_play_hosts_all | map('extract', hostvars, ['ansible_failed_result', 'msg']) | select('defined') | first
          | default('see above') }}
