---
- name: service | Compare the running servers with the inventory
  oracle1.minio.server_info:
    pending: "{{ __minio_server_pending }}"
    environment: "{{ __minio_server_pending_environment or omit }}"
  register: __minio_server_state

- name: service | Check that the restart plan is safe
  ansible.builtin.assert:
    that: __minio_server_plan.problems | length == 0
    fail_msg: "{{ __minio_server_plan.problems | join('; ') }}"
    quiet: true
  any_errors_fatal: true
  run_once: true # noqa: run-once[task] one plan for all nodes

- name: service | Show the deferred restarts
  ansible.builtin.debug:
    msg: "Pending: {{ __minio_server_plan.deferred | join(', ') }} must restart MinIO. The restart is postponed until all nodes are back online."
  run_once: true # noqa: run-once[task] one plan for all nodes
  when:
    - __minio_is_frozen
    - __minio_server_plan.deferred | length > 0

- name: service | Start or restart nodes
  ansible.builtin.include_tasks: round.yml
  loop: "{{ __minio_server_plan.rounds }}"
  loop_control:
    loop_var: __minio_server_round
    label: "{{ __minio_server_round.nodes | join(', ') }}"

- name: service | Wait until every node is healthy and sees all drives
  ansible.builtin.import_tasks: node.yml
  vars:
    __minio_server_action: serving
  when: not __minio_is_frozen

- name: service | Send requests to all nodes again
  ansible.builtin.include_role:
    name: oracle1.minio.minio_lb
    tasks_from: drain
  vars:
    minio_lb_drained: "{{ __minio_server_drained }}"
  when:
    - inventory_hostname == __minio_server_play_nodes[0]
    - >-
      __minio_server_plan.rounds | length > 0
      or not __minio_balancers | oracle1.minio.server_routing_is_current(__minio_down, hostvars, __minio_server_drained)
