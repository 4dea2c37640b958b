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
  ansible.builtin.include_tasks: rounds.yml
  when: __minio.restart.plan.rounds | length > 0 or (__minio_server_library is not defined and not __minio.is_frozen)

- name: service | Wait until every node is healthy and sees all drives
  ansible.builtin.import_tasks: act.yml
  vars:
    __minio_server_action: serving
  when: not __minio.is_frozen

- name: service | Send requests to all nodes again
  ansible.builtin.include_role:
    name: oracle1.minio.minio_lb
    tasks_from: drain
  vars:
    minio_lb_drained: "{{ __minio.drained }}"
  run_once: true # noqa: run-once[task] one node tells all load balancers
  when: __minio.restart.must_resume
