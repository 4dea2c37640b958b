---
# Copies an existing cluster's data to the new nodes. From the first copy until the cutover, a marker file on each new node keeps
# MinIO from starting on incomplete data.
- name: move | Require a copy source for every drive
  ansible.builtin.assert:
    that: (minio_move_from.drives | default({})).keys() | sort == __minio_move_drives | sort
    quiet: true
    fail_msg: >-
      minio_move_from is not set for {{ inventory_hostname }}, or its drives differ from minio_server_drives
      ({{ __minio_move_drives | join(', ') }}). minio_move_from names the old host and drives to copy the data from.
      Run playbooks/adopt.yml to generate an inventory that sets this variable. If the layouts differ, use move_live.yml.
  vars:
    __minio_move_drives: "{{ minio_server_drives | map(attribute='path') | map('regex_replace', '/$', '') | list }}"

- name: move | Reject drives of another cluster
  # The new nodes' drives must not belong to another cluster. If site.yml ran first, they hold a new, empty cluster, and the cutover would send clients there.
  ansible.builtin.assert:
    that: __minio_move_foreign | length == 0
    quiet: true
    fail_msg: >-
      The drive {{ __minio_move_foreign | join(', ') }} on {{ inventory_hostname }} already belongs to another cluster, for example because site.yml
      ran before the migration. If its data is not needed, stop MinIO on this node and empty the drive. Then run move.yml again.
  vars:
    __minio_move_foreign: >-
      {{ __minio_server_seen.facts.drives | selectattr('format_json')
      | rejectattr('format_json.deployment_id', 'eq', minio_move_from.deployment) | map(attribute='path') | list }}

- name: move | Require the file minio_move_tasks
  ansible.builtin.assert:
    that: __minio_move_tasks is truthy or minio_move_tasks is falsy
    quiet: true
    fail_msg: >-
      minio_move_tasks is {{ minio_move_tasks }}, but the controller has no file {{ __minio_move_task_places[0] }}. Give an absolute path,
      or one relative to the current folder.

- name: move | Check whether a copy is in progress
  ansible.builtin.stat:
    path: "{{ __minio_move_waiting }}"
  register: __minio_move_begun

- name: move | Look for old servers
  oracle1.minio.running_servers_info:
  delegate_to: "{{ minio_move_from.host }}"
  register: __minio_move_old
  # After the cutover, the old host may be gone.
  ignore_unreachable: "{{ not __minio_move_due }}"
  no_log: true

- name: move | Reject an old server that runs again after the cutover
  ansible.builtin.assert:
    that: __minio_move_due or __minio_move_written | length == 0
    quiet: true
    fail_msg: >-
      {{ inventory_hostname }} was cut over before, but a server on {{ minio_move_from.host }} uses {{ __minio_move_written | join(', ') }} again.
      Nothing was copied. If clients use the old cluster, run `touch {{ __minio_move_waiting }}` on each new host: the next run then replaces all
      data on the new drives. If clients use the new cluster, stop the old servers.

- name: move | Reject a source that is not the adopted cluster
  ansible.builtin.assert:
    that: __minio_move_others | length == 0
    quiet: true
    fail_msg: >-
      minio_move_from.deployment is {{ minio_move_from.deployment }}, but the old server on {{ minio_move_from.host }} has drives of the deployment
      {{ __minio_move_others | join(', ') }}. Nothing was copied. Correct minio_move_from, or generate a new inventory with playbooks/adopt.yml.
  vars:
    __minio_move_others: >-
      {{ __minio_move_in_use | map(attribute='1.format_json') | select | map(attribute='deployment_id')
      | reject('eq', minio_move_from.deployment) | unique | list }}

- name: move | Check the paths in the settings
  ansible.builtin.include_tasks: move/check_paths.yml
  when:
    - __minio_move_due
    - not ansible_check_mode

- name: move | Check the room on the new drives
  ansible.builtin.include_tasks: move/check_room.yml
  when:
    - __minio_move_due
    - not ansible_check_mode
    - "'room' not in __minio_move_skipped"

- name: move | Note whether this node's old server can show the bucket policies
  ansible.builtin.set_fact:
    __minio_move_answers: "{{ __minio_move_due and __minio_move_written | length > 0 }}"

- name: move | Check the bucket policies before the copy
  # Once, and not if an interrupted cutover has already stopped all old servers. The check of the manifest finds a later change.
  ansible.builtin.include_tasks: move/check_denies.yml
  when:
    - minio_move_switch | bool
    - __minio.release.checks_denies
    - inventory_hostname == (ansible_play_hosts | map('extract', hostvars) | selectattr('__minio_move_answers')).0.inventory_hostname | default('')

- name: move | Copy the drives
  when:
    - __minio_move_due
    - not ansible_check_mode
  block:
    - name: move | Prevent MinIO from starting with incomplete data
      ansible.builtin.copy:
        content: "playbooks/move.yml fills the drives of this node\n"
        dest: "{{ __minio_move_waiting }}"
        mode: "0644"

    - name: move | Stop MinIO if it still uses the drives
      ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: stop

    - name: move | Try the settings in a temporary server
      ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: node
      vars:
        __minio_server_action: spared
        __minio_server_round: {kind: together, trial: true, first: false}

    - name: move | Set up SSH access to the old hosts
      ansible.builtin.include_tasks: move/connect.yml

    - name: move | Copy the data while the old cluster is online
      ansible.builtin.include_tasks: move/copy.yml

    - name: move | Copy the objects that were written during the first pass
      ansible.builtin.include_tasks: move/copy.yml

    - name: move | Note whether the old server runs
      ansible.builtin.set_fact:
        __minio_move_serving: "{{ __minio_move_written | length > 0 }}"

    - name: move | Check the manifest before clients are paused
      # Once, and not if an interrupted cutover has already stopped all old servers.
      ansible.builtin.include_tasks: move/check_manifest.yml
      when:
        - minio_move_switch | bool
        - "'manifest' not in __minio_move_skipped"
        - inventory_hostname == (ansible_play_hosts | map('extract', hostvars) | selectattr('__minio_move_serving')).0.inventory_hostname | default('')

    - name: move | Cut over to the new cluster
      when: minio_move_switch | bool
      block:
        - name: move | Stop the old servers and copy the rest
          ansible.builtin.include_tasks: move/switch.yml
      rescue:
        - name: move | Return to the old cluster
          ansible.builtin.include_tasks: move/roll_back.yml
  always:
    - name: move | Remove SSH access to the old hosts
      ansible.builtin.include_tasks: move/disconnect.yml

- name: move | Start the new cluster and resume client traffic
  ansible.builtin.include_tasks: move/start.yml
  when: minio_move_switch | bool

- name: move | Show the next steps
  ansible.builtin.debug:
    msg: >-
      The data is copied to the new nodes, and the old cluster is still online. Run move.yml again at any time to copy new data. To cut over,
      add -e minio_move_switch=true. The downtime is the duration of the last copy plus about a minute.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  when: not minio_move_switch | bool
