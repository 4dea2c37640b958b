---
- name: hosts | Compare the hosts with the plan
  ansible.builtin.set_fact:
    __minio_preflight_result: "{{ __minio_preflight_compared }}"
  run_once: true # noqa: run-once[task] judged over all hosts at once

- name: hosts | Show the plan
  ansible.builtin.debug:
    msg: "{{ __minio_preflight_lines | join('\n') }}"
  vars:
    __minio_preflight_lines: "{{ __minio_preflight_result.table + __minio_preflight_notes }}"
  run_once: true # noqa: run-once[task] one plan for all hosts

- name: hosts | Refuse hosts that cannot work
  ansible.builtin.assert:
    that: __minio_preflight_unfit | length == 0
    quiet: true
    success_msg: The hosts fit the plan.
    fail_msg: "{{ (['Nothing was changed. Correct this first:'] + __minio_preflight_unfit) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] judged over all hosts at once
