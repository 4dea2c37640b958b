---
- name: survey | Read each host's place in the cluster
  oracle1.minio.member_info:
  become: true
  register: __minio_member
  # members.yml says what to do.
  ignore_unreachable: true
  ignore_errors: true
  any_errors_fatal: false

- name: survey | Read that of the hosts outside of --limit
  oracle1.minio.member_info:
  become: true
  delegate_to: "{{ __minio_outsider }}"
  loop: "{{ __minio_hosts | reject('in', ansible_play_hosts_all) }}"
  loop_control:
    loop_var: __minio_outsider
    label: "{{ __minio_outsider }}"
  register: __minio_preflight_outside
  run_once: true # noqa: run-once[task] one cluster for all hosts
  ignore_unreachable: true
  ignore_errors: true
  any_errors_fatal: false

- name: survey | Compare the hosts with the inventory
  ansible.builtin.set_fact:
    __minio_preflight_members: "{{ __minio_preflight_surveyed }}"
  run_once: true # noqa: run-once[task] one cluster for all hosts
