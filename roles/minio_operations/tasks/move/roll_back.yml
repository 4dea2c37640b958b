---
- name: move | roll_back | Refuse if an earlier run may have started the new cluster
  ansible.builtin.assert:
    that: ansible_play_hosts_all | map('extract', hostvars) | selectattr('__minio_move_serving', 'undefined') | length == 0
    quiet: true
    fail_msg: >-
      NEITHER RESUMED NOR ROLLED BACK. The new cluster does not serve, but may have taken writes after an earlier cutover. Remove the
      cause above and run the same command again, or follow "Return to the old cluster" in docs/migrate.md.

- name: move | roll_back | Prevent the new server from starting
  ansible.builtin.copy:
    content: "playbooks/move.yml fills the drives of this node\n"
    dest: "{{ __minio_move_waiting }}"
    mode: "0644"

- name: move | roll_back | Stop the new server
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: stop

- name: move | roll_back | Start the old server
  ansible.builtin.command:
    argv: "{{ __minio_move_start[minio_move_from.kept_by.kind] + [minio_move_from.kept_by.name] }}"
  delegate_to: "{{ minio_move_from.host }}"
  changed_when: true
  when: minio_move_from.kept_by.kind in __minio_move_start
  vars:
    __minio_move_start:
      docker: [sh, -c, 'docker update --restart=unless-stopped "$0" && docker start "$0"']
      podman: [podman, start]
      systemd: [systemctl, enable, --now, --no-block]

- name: move | roll_back | Wait for the old server's process
  oracle1.minio.running_servers_info:
  delegate_to: "{{ minio_move_from.host }}"
  register: __minio_move_old
  until: __minio_move_written | length > 0
  retries: 12
  delay: 5
  # Clients must be resumed even if a server does not start.
  ignore_errors: true
  no_log: true
  when: minio_move_from.kept_by.kind | length > 0

- name: move | roll_back | Wait for the old servers to connect all drives
  # An unpatched server retries a peer's drive only every 15 seconds. Until then it passes health checks, but misses objects and ignores deletes.
  # The servers cannot be asked, because their only known address may be the paused load balancer. The other 15 seconds are for their start.
  ansible.builtin.pause:
    seconds: 30

- name: move | roll_back | Run the rollback step of minio_move_tasks
  ansible.builtin.include_tasks: "{{ __minio_move_tasks }}"
  vars:
    minio_move_step: rollback
  when:
    - minio_move_tasks | length > 0
    - inventory_hostname == ansible_play_hosts[0]

- name: move | roll_back | Wait for the old cluster
  oracle1.minio.cluster_info:
    gather: [buckets]
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_move_old_api }}"
  register: __minio_move_back
  until: __minio_move_back is not failed
  retries: 5
  delay: 5
  # The next task fails instead, with the state.
  ignore_errors: true
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: move | roll_back | Report the rollback
  ansible.builtin.fail:
    msg: >-
      ROLLED BACK. The cutover failed for the reason above. {{ 'The old cluster serves again, with all its data.' if __minio_move_back is not failed
      else 'The old data is intact, but the old cluster does not answer: check its servers, and undo the pause step of minio_move_tasks.' }}
      {% if __minio_move_down %}These old servers did not start: {% for old in __minio_move_down %}{{ old.kept_by.name }} on
      {{ old.host }}{{ '.' if loop.last else ',' }} {% endfor %}Read their logs, and start them now. {% endif -%}
      Remove the cause, and run the same command again.
  vars:
    __minio_move_down: "{{ ansible_play_hosts | map('extract', hostvars) | selectattr('__minio_move_old', 'failed') | map(attribute='minio_move_from') }}"
