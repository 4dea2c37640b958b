---
- name: power | stop | Check that the node is safe to stop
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

- name: power | stop | Move the VIP to another load balancer
  ansible.builtin.include_tasks: power/vip.yml
  when:
    - not __minio_power_whole
    - inventory_hostname in __minio_power_round
    - __minio_power_has_vip

# Let running requests finish first. Stopping all nodes during a write can lose both the new object and the one that it overwrites.
- name: power | stop | Drain client traffic from the nodes
  ansible.builtin.include_role:
    name: oracle1.minio.minio_lb
    tasks_from: drain
  vars:
    minio_lb_drained: "{{ __minio.drained | union([] if __minio_power_whole else ansible_play_hosts[:__minio_power_index] + __minio_power_round) }}"
    __minio_lb_stopped: "{{ __minio_power_whole }}"

# Repeat the quorum check, because draining can take a minute and another node may have failed since.
- name: power | stop | Check again that the node is safe to stop
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: spared
    __minio_server_again: true
    __minio_server_round: {nodes: "{{ __minio_power_guarded }}"}

- name: power | stop | Hold the clients that bypass the load balancers
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: held
  when:
    - __minio.nodes | difference(ansible_play_hosts) | length == 0
    - __minio.nodes | length > 1

- name: power | stop | Stop MinIO and write the marker that keeps it stopped after a reboot
  oracle1.minio.host:
    files:
      - path: "{{ __minio_power_mark }}"
        content: "playbooks/stop.yml has stopped this server, and playbooks/start.yml starts it.\n"
    units:
      - {name: minio.service, state: stopped}
  when: inventory_hostname in __minio_power_round
