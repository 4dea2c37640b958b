---
- name: service | Compare the running servers with the inventory
  oracle1.minio.server_info:
    pending: "{{ __minio.restart.pending }}"
    environment: "{{ __minio.restart.pending_environment or omit }}"
  register: __minio_server_state

- name: service | Check that the restart plan is safe
  ansible.builtin.assert:
    that: __minio.restart.plan.problems | length == 0
    fail_msg: "{{ __minio.restart.plan.problems | join('; ') }}"
    quiet: true
  any_errors_fatal: true
  run_once: true # noqa: run-once[task] one plan for all nodes

- name: service | Show the deferred restarts
  ansible.builtin.debug:
    msg: "Pending: {{ __minio.restart.plan.deferred | join(', ') }} must restart MinIO. The restart is postponed until all nodes are back online."
  run_once: true # noqa: run-once[task] one plan for all nodes
  when:
    - __minio.is_frozen
    - __minio.restart.plan.deferred | length > 0

- name: service | Start or restart nodes
  ansible.builtin.include_tasks: round.yml
  loop: "{{ __minio.restart.plan.rounds }}"
  loop_control:
    loop_var: __minio_server_round
    label: "{{ __minio_server_round.nodes | join(', ') }}"

- name: service | Wait until every node is healthy and sees all drives
  ansible.builtin.import_tasks: node.yml
  vars:
    __minio_server_action: serving
  when: not __minio.is_frozen

- name: service | Send requests to all nodes again
  ansible.builtin.include_role:
    name: oracle1.minio.minio_lb
    tasks_from: drain
  vars:
    minio_lb_drained: "{{ __minio.drained }}"
  when: __minio.restart.must_resume
