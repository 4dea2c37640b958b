---
- name: power | stop | Check that the cluster can do without this node
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: spared
    __minio_server_round: {nodes: "{{ __minio_power_guarded }}"}

- name: power | stop | Silence the alerts
  ansible.builtin.include_tasks: power/silences.yml
  vars:
    __minio_power_silent_hours: "{{ minio_stop_hours }}"

# What is being written when all nodes stop may be lost, also what was there before.
- name: power | stop | Turn clients away, or send them to the other nodes
  ansible.builtin.include_role:
    name: oracle1.minio.minio_lb
    tasks_from: drain
  vars:
    minio_lb_drained: "{{ __minio_power_drained | union([] if __minio_power_whole else ansible_play_hosts[:__minio_power_index] + __minio_power_round) }}"
    __minio_lb_stopped: "{{ __minio_power_whole }}"

# Draining may have taken a minute.
- name: power | stop | Check again that the cluster can do without this node
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: spared
    __minio_server_again: true
    __minio_server_round: {nodes: "{{ __minio_power_guarded }}"}

- name: power | stop | Stop the servers, also at a boot, and let preflight know
  oracle1.minio.host:
    files:
      - path: "{{ __minio_power_mark }}"
        content: "playbooks/stop.yml has stopped this server, and playbooks/start.yml starts it.\n"
    units:
      - {name: minio.service, state: stopped}
  when: inventory_hostname in __minio_power_round
