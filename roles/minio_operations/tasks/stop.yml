---
- name: stop | See which servers run
  oracle1.minio.server_info:
  register: __minio_power_state

- name: stop | Stop all nodes together, or one after the other
  ansible.builtin.include_tasks: power/stop.yml
  loop: "{{ [ansible_play_hosts_all] if __minio_power_whole else ansible_play_hosts | batch(1) | list }}"
  loop_control:
    loop_var: __minio_power_round
    label: "{{ __minio_power_round | join(', ') }}"
    index_var: __minio_power_index

- name: stop | Show how to continue
  ansible.builtin.debug:
    msg: >-
      {{ ansible_play_hosts | join(', ') }}: {{ 'would be stopped' if ansible_check_mode else 'stopped, and may be switched off' }}. The servers
      do not start when their hosts boot; playbooks/start.yml starts them. Alerts about them are silent for {{ minio_stop_hours }} hours at most.
  run_once: true # noqa: run-once[task] one cluster for all hosts
