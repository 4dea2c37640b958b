---
- name: stop | Check on which nodes MinIO is running
  oracle1.minio.server_info:
  register: __minio_power_state

- name: stop | Stop the whole cluster at once, or the selected nodes one at a time
  ansible.builtin.include_tasks: power/stop.yml
  loop: "{{ [ansible_play_hosts_all] if __minio_power_whole else ansible_play_hosts | batch(1) | list }}"
  loop_control:
    loop_var: __minio_power_round
    label: "{{ __minio_power_round | join(', ') }}"
    index_var: __minio_power_index

- name: stop | Show the next steps
  ansible.builtin.debug:
    msg: >-
      {{ ansible_play_hosts | join(', ') }}: {{ 'would be stopped' if ansible_check_mode else 'stopped, and safe to power off' }}. MinIO does not
      start at boot until you run playbooks/start.yml. Alerts about these nodes are silenced for up to {{ minio_stop_hours }} hours.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
