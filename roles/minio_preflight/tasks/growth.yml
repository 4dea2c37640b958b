---
# Without minio_server_pools, the inventory does not show which drives the cluster already has.
- name: growth | Read the cluster's pools
  oracle1.minio.member_info:
  become: true
  register: __minio_preflight_running
  ignore_unreachable: true
  any_errors_fatal: false
  when: __minio.is_server

- name: growth | Check the variables against these pools
  ansible.builtin.set_fact:
    __minio_preflight_problems: "{{ __minio.preflight.growth_problems }}"
  run_once: true # noqa: run-once[task] checks all hosts at once
