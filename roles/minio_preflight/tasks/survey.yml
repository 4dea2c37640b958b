---
- name: survey | Read each host's membership record
  oracle1.minio.member_info:
  become: true
  register: __minio_member
  # Do not stop at an unreachable host here. members.yml decides later whether the playbook can run without that host.
  ignore_unreachable: true
  ignore_errors: true
  any_errors_fatal: false

- name: survey | Read the membership records of hosts excluded by --limit
  oracle1.minio.member_info:
  become: true
  delegate_to: "{{ __minio_outsider }}"
  loop: "{{ __minio.hosts | reject('in', ansible_play_hosts_all) }}"
  loop_control:
    loop_var: __minio_outsider
    label: "{{ __minio_outsider }}"
  register: __minio_preflight_outside
  run_once: true # noqa: run-once[task] one cluster for all hosts
  ignore_unreachable: true
  ignore_errors: true
  any_errors_fatal: false

- name: survey | Compare the membership records with the inventory
  ansible.builtin.set_fact:
    __minio_preflight_members: "{{ __minio.preflight.members }}"
  run_once: true # noqa: run-once[task] one cluster for all hosts
