---
# Without minio_server_pools, the inventory does not show which drives the cluster already has.
- name: growth | Read the cluster's pools
  oracle1.minio.member_info:
  become: true
  register: __minio_preflight_running
  ignore_unreachable: true
  any_errors_fatal: false
  when: __minio_is_server

- name: growth | Check the variables against these pools
  ansible.builtin.set_fact:
    __minio_preflight_problems: >-
      {{ (__minio_preflight_all_inputs | oracle1.minio.preflight_variables(__minio_preflight_all_secrets, groups,
      minio_preflight_allow_node_loss_unsafe | bool, members=__minio_preflight_answers)).problems }}
  run_once: true # noqa: run-once[task] checks all hosts at once
  vars:
    __minio_preflight_answers: >-
      {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars) | map(attribute='__minio_preflight_running.member', default={}))) }}
