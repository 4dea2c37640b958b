---
- name: start | Wait until the hosts have booted
  ansible.builtin.import_tasks: power/boot.yml

- name: start | Let preflight know
  oracle1.minio.host:
    files:
      - {path: "{{ __minio_power_mark }}", state: absent}

- name: start | Start the servers
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: started
    __minio_server_round: {kind: start}

- name: start | Bring them what was written and deleted without them
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: started
    # It heals the whole cluster. Where all were stopped, nothing was written.
    __minio_server_round: {nodes: "{{ [] if __minio_power_whole else ansible_play_hosts[:1] }}"}

- name: start | Wait until every node serves and sees all drives
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: node
  vars:
    __minio_server_action: serving
    # Others may still be stopped.
    minio_server_allow_down: "{{ __minio_nodes | difference(ansible_play_hosts) | length > 0 }}"

- name: start | Let clients in
  ansible.builtin.include_role:
    name: oracle1.minio.minio_lb
    tasks_from: drain
  vars:
    minio_lb_drained: "{{ __minio_power_drained }}"

- name: start | Let alerts speak again
  ansible.builtin.include_tasks: power/silences.yml
  vars:
    __minio_power_round: "{{ ansible_play_hosts_all }}"
    __minio_power_silent_hours: 0
