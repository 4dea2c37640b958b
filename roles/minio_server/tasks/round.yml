---
# One step of a rolling restart: drain, restart and resume the nodes in __minio_server_round. All hosts include this file, so none starts the next step early.
- name: round | Show which node is next
  ansible.builtin.debug:
    msg: "{{ __minio_server_round.text }}"
  run_once: true

# Another playbook run could have taken the cluster's lock if this controller lost its connection during an earlier step.
- name: round | Check that this run still has the lock
  ansible.builtin.include_role:
    name: oracle1.minio.minio_preflight
    tasks_from: lock
  vars:
    minio_lock_timeout: 0
  when:
    - __minio_run.locked | default(false)
    - inventory_hostname == __minio_server_round.nodes[0]

- name: round | Check that the node is safe to stop
  ansible.builtin.import_tasks: node.yml
  vars:
    __minio_server_action: spared
  when: __minio_server_round.kind != 'start'

- name: round | Check that another load balancer could take the VIP
  ansible.builtin.include_tasks: standby.yml
  when:
    - __minio_server_round.kind == 'alone'
    - inventory_hostname in __minio_server_round.nodes
    - minio_server_maintenance_tasks | length > 0 or minio_server_reboot | bool
    - minio_lb_address | length > 0 and __minio.is_balancer and __minio.balancers | length > 1
    - not minio_server_allow_outage | bool

# If all nodes restart at once, the load balancers pause requests. A write in progress could otherwise be lost, along with the object that it overwrites.
- name: round | Drain the node on the load balancers
  ansible.builtin.include_role:
    name: oracle1.minio.minio_lb
    tasks_from: drain
  vars:
    minio_lb_drained: "{{ __minio_server_round.drained }}"
    __minio_lb_hold: "{{ __minio_server_round.kind == 'together' }}"
  when:
    - __minio_server_round.kind != 'start'
    - inventory_hostname == __minio_server_round.nodes[0]

- name: round | Create missing buckets in the new pool
  # A bucket is missing from the new pool if a client created it through a node that had not
  # restarted yet. `recursive: false` heals only buckets, not objects.
  oracle1.minio.heal:
    recursive: false
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] one cluster for all hosts
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  when: __minio_server_round.changes_sides

- name: round | Run your own tasks
  ansible.builtin.include_tasks: maintain.yml
  when:
    - __minio_server_round.kind == 'alone'
    - inventory_hostname in __minio_server_round.nodes
    - minio_server_maintenance_tasks | length > 0

- name: round | Name the nodes that get neither your tasks nor a reboot
  ansible.builtin.debug:
    msg: >-
      Pending: minio_server_maintenance_tasks and minio_server_reboot were skipped on {{ __minio_server_round.nodes | join(', ') }},
      {{ 'where MinIO was not running. Run restart.yml again' if __minio_server_round.kind == 'start'
      else 'because this is no rolling restart. Run stop.yml, update or reboot the hosts, and run start.yml' }}.
  run_once: true # noqa: run-once[task] one step for all hosts
  when:
    - __minio_server_round.kind != 'alone'
    - __minio.restart.request.restart_all
    - minio_server_maintenance_tasks | length > 0 or minio_server_reboot | bool

# Repeat the quorum check before a reboot. Draining and the user's maintenance tasks can take long, and another node might have failed since.
- name: round | Check again that the node is safe to stop
  ansible.builtin.import_tasks: node.yml
  vars:
    __minio_server_action: spared
    __minio_server_again: true
  when:
    - __minio_server_round.kind == 'alone'
    - minio_server_reboot | bool

- name: round | Reboot the host
  ansible.builtin.reboot:
    # The module's default command schedules a shutdown, which Debian's SELinux policy forbids.
    reboot_command: systemctl reboot
    # Allow a long reboot: large servers can spend ten minutes in firmware.
    reboot_timeout: "{{ [minio_server_serve_timeout | int, 900] | max }}"
  when:
    - __minio_server_round.kind == 'alone'
    - inventory_hostname in __minio_server_round.nodes
    - minio_server_reboot | bool
  any_errors_fatal: true

# The hold freezes every node, and only its restart unfreezes a node.
- name: round | Hold the clients that bypass the load balancers
  ansible.builtin.import_tasks: node.yml
  vars:
    __minio_server_action: held
  when:
    - __minio_server_round.kind == 'together'
    - __minio.nodes | difference(__minio_server_round.nodes) | length == 0
    - __minio.nodes | length > 1

- name: round | Start or restart the node
  ansible.builtin.import_tasks: node.yml
  vars:
    __minio_server_action: >-
      {{ 'started' if __minio_server_round.kind == 'start' or (__minio_server_round.kind == 'alone' and minio_server_reboot | bool) else 'restarted' }}

- name: round | Send requests to the node again
  ansible.builtin.include_role:
    name: oracle1.minio.minio_lb
    tasks_from: drain
  vars:
    minio_lb_drained: "{{ __minio.drained }}"
  when:
    - __minio_server_round.resumes
    - inventory_hostname in __minio_server_round.nodes
