---
- name: hosts | Run the host checks
  ansible.builtin.set_fact:
    __minio_preflight_result: >-
      {{ __minio.preflight.report(__minio_preflight_manifest | oracle1.minio.manifest_problems(warnings=true), __minio_duplicates.warnings,
      __minio_preflight_ca_problems) }}
  run_once: true # noqa: run-once[task] checks all hosts at once

- name: hosts | Show the topology plan and the warnings
  ansible.builtin.debug:
    msg: "{{ __minio_preflight_result.lines }}"
  run_once: true # noqa: run-once[task] one plan for all hosts
  when: __minio_preflight_result.lines | length > 0

- name: hosts | Fail if a host check found a problem
  ansible.builtin.assert:
    that: __minio_preflight_result.problems | length == 0
    quiet: true
    success_msg: All host checks passed.
    fail_msg: "{{ (['Nothing was changed. Correct this first:'] + __minio_preflight_result.problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] checks all hosts at once
