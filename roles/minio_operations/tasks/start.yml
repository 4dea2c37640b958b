---
- name: start | Wait until the hosts have booted
  ansible.builtin.import_tasks: power/boot.yml

- name: start | Remove the marker that keeps MinIO stopped
  oracle1.minio.host:
    files:
      - {path: "{{ __minio_power_mark }}", state: absent}

- name: start | Check that keepalived is set up
  ansible.builtin.stat:
    path: /etc/systemd/system/{{ __minio_power_vip_unit }}
  register: __minio_power_vip_file
  when: __minio_power_has_vip

- name: start | Let the host take the VIP again if its holder fails
  oracle1.minio.host:
    units:
      - {name: "{{ __minio_power_vip_unit }}", state: started}
  when: __minio_power_vip_file.stat.exists | default(false)

- name: start | Start MinIO
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: started
    __minio_server_round: {kind: start}

- name: start | Heal the writes and deletes that the stopped nodes missed
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: started
    # One node runs the heal for the whole cluster. It is skipped if all nodes are selected or
    # minio_server_allow_outage is set, assuming that all were stopped and none missed a write.
    __minio_server_round: {nodes: "{{ [] if __minio_power_whole else ansible_play_hosts[:1] }}"}

- name: start | Wait until every node is healthy and sees all drives
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: serving
    # Tolerate stopped nodes if --limit leaves some nodes out of this run.
    minio_server_allow_down: "{{ __minio.nodes | difference(ansible_play_hosts) | length > 0 }}"

- name: start | Resume client traffic
  ansible.builtin.include_role:
    name: oracle1.minio.minio_lb
    tasks_from: drain
  vars:
    minio_lb_drained: "{{ __minio.drained }}"

- name: start | Expire the alert silences
  ansible.builtin.include_tasks: power/silences.yml
  vars:
    __minio_power_round: "{{ ansible_play_hosts_all }}"
    __minio_power_silent_hours: 0
