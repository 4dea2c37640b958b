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
  loop: "{{ __minio_hosts | reject('in', ansible_play_hosts_all) }}"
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
    __minio_preflight_members: >-
      {{ ansible_play_hosts | oracle1.minio.members(hostvars, groups, __minio_preflight_outside.results | default([]), cluster=minio_cluster_name,
      needs=__minio_preflight_needs, survives=__minio_topology.survives_nodes if __minio_preflight_needs == 'quorum' else 0,
      forget=minio_forget_hosts, allow_outage=__minio_destroys is defined or minio_server_allow_outage | default(false) | bool,
      drill=minio_drill | bool, vip=minio_lb_address) }}
  run_once: true # noqa: run-once[task] one cluster for all hosts
