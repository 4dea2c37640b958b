---
- name: move | switch | Say what to do if the cutover is interrupted
  ansible.builtin.debug:
    msg: >-
      The cutover begins. If this run is interrupted or loses a host, clients stay paused. Then run the same command again, or follow
      "Return to the old cluster" in docs/migrate.md. The old drives do not change.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: move | switch | Run the pause step of minio_move_tasks
  ansible.builtin.include_tasks: "{{ __minio_move_tasks }}"
  vars:
    minio_move_step: pause
  when:
    - minio_move_tasks | length > 0
    - inventory_hostname == ansible_play_hosts[0]

- name: move | switch | Wait for in-flight requests to finish
  # Let running requests finish before any server stops. A MinIO server whose peers have stopped reports existing objects as missing.
  ansible.builtin.pause:
    seconds: 10

- name: move | switch | Stop the old server
  ansible.builtin.command:
    argv: "{{ __minio_move_stop[minio_move_from.kept_by.kind] + [minio_move_from.kept_by.name] }}"
  delegate_to: "{{ minio_move_from.host }}"
  changed_when: true
  when: minio_move_from.kept_by.kind in __minio_move_stop
  vars:
    # The command that stops the server permanently, for each service manager.
    __minio_move_stop:
      docker: [sh, -c, 'docker update --restart=no "$0" && docker stop "$0"']
      podman: [podman, stop]
      systemd: [systemctl, disable, --now]

- name: move | switch | Look for old servers that are still running
  oracle1.minio.running_servers_info:
  delegate_to: "{{ minio_move_from.host }}"
  register: __minio_move_old
  no_log: true

- name: move | switch | Fail if an old server still uses the drives
  ansible.builtin.assert:
    that: __minio_move_written | length == 0
    quiet: true
    fail_msg: >-
      A MinIO server on {{ minio_move_from.host }} still writes to {{ __minio_move_written | join(', ') }}. Stop and disable it, then run
      move.yml again.

- name: move | switch | Copy the remaining changes
  ansible.builtin.command:
    argv: "{{ __minio_move_rsync }}"
  loop: "{{ minio_move_from.drives | dict2items }}"
  loop_control:
    loop_var: __minio_move_drive
    label: "{{ __minio_move_drive.key }}"
  changed_when: true

- name: move | switch | Read the precision of the copied modification times
  ansible.builtin.stat:
    path: "{{ __minio_move_path }}/.minio.sys/format.json"
  loop: "{{ minio_move_from.drives | list }}"
  loop_control:
    loop_var: __minio_move_path
    label: "{{ __minio_move_path }}"
  register: __minio_move_times

- name: move | switch | Compare the object metadata by checksum
  # This reads every xl.meta while clients wait. It cannot be skipped where a file system or an old rsync has whole seconds.
  ansible.builtin.command:
    argv: "{{ __minio_move_rsync[:-2] + __minio_move_by_checksum + __minio_move_rsync[-2:] }}"
  loop: "{{ minio_move_from.drives | dict2items }}"
  loop_control:
    loop_var: __minio_move_drive
    index_var: __minio_move_index
    label: "{{ __minio_move_drive.key }}"
  changed_when: true
  when: "'objects' not in __minio_move_skipped or __minio_move_times.results[__minio_move_index].stat.mtime | default(0) % 1 == 0"

- name: move | switch | Fail if any file still differs
  ansible.builtin.command:
    argv: "{{ __minio_move_rsync[:-2] + ['--dry-run', '--omit-dir-times', '--itemize-changes'] + __minio_move_rsync[-2:] }}"
  loop: "{{ minio_move_from.drives | dict2items }}"
  loop_control:
    loop_var: __minio_move_drive
    label: "{{ __minio_move_drive.key }}"
  register: __minio_move_left
  changed_when: false
  # A line that starts with a dot differs only in its attributes.
  failed_when: __minio_move_left.rc != 0 or __minio_move_left.stdout_lines | reject('match', '[.]') | length > 0
  when: "'objects' not in __minio_move_skipped"

- name: move | switch | Allow the new server to start
  ansible.builtin.file:
    path: "{{ __minio_move_waiting }}"
    state: absent
